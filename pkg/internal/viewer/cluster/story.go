package cluster

// StoryLine is one sentence in the story of a counterexample.
type StoryLine struct {
	Text string `json:"text"`
	// Step is the sim.Event.Step of the event that it tells, or 0 for a remark on the whole run.
	Step uint64 `json:"step"`
	// Breach reports that a node breaks a named rule here.
	Breach bool `json:"breach,omitempty"`
}
