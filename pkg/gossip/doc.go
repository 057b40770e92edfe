// Package gossip spreads news as a disease spreads (Demers et al. 1987; Karp et
// al. 2000): each site now and then talks to another one, chosen at random, and
// no site knows, or needs to know, who has the news already.
//
// There are two kinds of epidemics. In rumour mongering (§1.4 of Demers et al.) a
// site that has heard a rumour passes it on until it loses interest, as a [Rule]
// prescribes, and a few sites may never hear it. In anti-entropy (§1.3) sites use
// digests to compare everything that they know. That reaches every site, but each
// comparison has a cost.
//
// One rule set has two drivers. [Epidemic] runs one rumour in synchronous
// cycles, or contact after contact, as the paper's tables assume: nothing is
// lost, and a thousand sites take a fraction of a millisecond. [Site] is a
// sim.Node that does the same with messages, over any network, for any number
// of rumours at once.
package gossip
