/** The service behind `watch`. Its request is that of a query, and each item is a result that differs from the last. */
export const WATCH_SERVICE = 'lol.app.v1.App';
export const WATCH_METHOD = 'Watch';
