// Package primarybackup is replication by a primary and its backups (Alsberg
// and Day 1976; Budhiraja, Marzullo, Schneider and Toueg, The primary-backup
// approach, 1993), in the form that van Renesse and Schneider compare chain
// replication with (OSDI 2004, §4, called CR here): clients talk to the
// primary; it puts their updates in order, sends them to all backups at once,
// and answers when all have acknowledged.
//
// A [Replica] is a consensus.Log. It delivers an update only when all members of the
// view have it on disk, so any of them may become the primary. Three fences keep an
// old primary from doing harm before it learns that it has been replaced:
//
//	by view     a backup listens to the primary of its own view, and to no other
//	by consent  an update needs every backup of the view; only the master may
//	            say that one of them no longer counts
//	by lease    a primary answers queries only while the master cannot have
//	            chosen another
//
// Package view has the master, and states the assumptions about it.
package primarybackup
