export const ENDLESS = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)';

/** It yields no row before its end and calls no JavaScript, so nothing can stop it. */
export const slowSum = (rows: number): string => `${ENDLESS} SELECT sum(i) FROM (SELECT i FROM n LIMIT ${rows})`;
