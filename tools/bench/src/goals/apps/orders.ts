// The data of the shop. All sides of a comparison get the same customers and orders, and store the same fields.

export interface Customer {
  name: string;
  email: string;
  city: string;
  discount: number;
}

export interface OrderInput {
  id: number;
  customer: number;
  product: string;
  quantity: number;
  price: number;
}

export const CUSTOMERS = 2_000;
export const TAX_RATE = 0.19;
/** Orders are overwritten, so that a faster side does not get a larger state. */
const ORDERS = 10_000;
/** A prime, which scatters consecutive requests over all orders. */
const STRIDE = 7_919;

export function customerOf(id: number): Customer {
  return { name: `Customer ${id}`, email: `customer${id}@example.com`, city: 'Lisbon', discount: (id % 4) / 20 };
}

/** The input of the request with the number `n`. */
export function orderOf(n: number): OrderInput {
  const id = (n * STRIDE) % ORDERS;
  return { id, customer: id % CUSTOMERS, product: `product-${n % 499}`, quantity: 1 + (n % 3), price: 1_999 };
}

export function totalOf({ quantity, price }: OrderInput, discount: number, taxRate = TAX_RATE): number {
  return Math.round(quantity * price * (1 - discount) * (1 + taxRate));
}
