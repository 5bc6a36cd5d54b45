CREATE TABLE `bookings` (
	`seat` text PRIMARY KEY NOT NULL,
	`user` text NOT NULL
);
--> statement-breakpoint
CREATE TABLE `users` (
	`name` text PRIMARY KEY NOT NULL,
	`passwordHash` text NOT NULL,
	`balance` integer DEFAULT 0 NOT NULL
);
