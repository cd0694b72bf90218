-- A mute that began in the future shows that the clock has stepped back, and begins again.
ALTER TABLE hw_problem_mute ADD COLUMN muted_at bigint NOT NULL DEFAULT hw_now();
