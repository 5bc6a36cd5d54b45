/** Begins the only field in the manifest of a version whose state is a database. */
export const SCHEMA_FIELD = 'the SQL schema ';

/** The `state` function of such a version has a `DatabaseDeclaration` as its property `database`. */
export function hasDatabase<A extends { readonly state: object }>(
  app: A,
): app is A & { readonly state: { readonly database: { readonly fingerprint: string } } } {
  return 'database' in app.state;
}
