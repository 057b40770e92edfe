package localcluster

import (
	"cmp"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Settings describe a cluster. Flags explains the other fields.
type Settings struct {
	Nodes, Clients       int
	Dir, Addresses, Only string
	// Protocol names what the nodes run, so that another protocol's folder is refused. If it
	// is empty, Console names a consensus.Server after its log.
	Protocol string
	// Script reports that nobody is watching, so Console returns ErrFailed after a failure.
	Script bool
}

const maxProcesses = 64

// Flags defines the flags, with the current values as their defaults.
func (s *Settings) Flags(f *flag.FlagSet) {
	f.IntVar(&s.Nodes, "nodes", s.Nodes, "the number of servers")
	f.IntVar(&s.Clients, "clients", s.Clients, "the number of client processes, whose IDs follow the servers'")
	f.StringVar(&s.Dir, "dir", s.Dir, "keep the disks and keys in this folder (default: a temporary one)")
	f.StringVar(&s.Addresses, "addresses", s.Addresses, "HOST:PORT of each process, separated by commas (default: free ports on 127.0.0.1)")
	f.StringVar(&s.Only, "only", s.Only, "start only these processes, such as 0,1; the others run elsewhere")
}

func (s Settings) addresses() []string {
	return strings.FieldsFunc(s.Addresses, func(r rune) bool { return r == ',' || r == ' ' })
}

func (s Settings) validate() error {
	n := s.Nodes + s.Clients
	switch {
	case s.Nodes < 1 || s.Clients < 0 || n < 1 || n > maxProcesses:
		return fmt.Errorf("cannot start %d servers and %d clients: a cluster has at least one server, and at most %d processes", s.Nodes, s.Clients, maxProcesses)
	case s.Addresses != "" && len(s.addresses()) != n:
		return fmt.Errorf("--addresses has %d addresses for %d processes: give one for each", len(s.addresses()), n)
	case s.Only != "" && (s.Addresses == "" || s.Dir == ""):
		return errors.New("--only needs --addresses to find the other processes, and --dir with a copy of their cluster.json")
	}
	for _, address := range s.addresses() {
		if host, port, err := net.SplitHostPort(address); err != nil || host == "" || port == "" || port == "0" {
			return fmt.Errorf("--addresses: %q needs a host and a port, as in 127.0.0.1:7000", address)
		}
	}
	return nil
}

// identity is what a cluster keeps in the file cluster.json.
type identity struct {
	Servers int
	Epoch   time.Time
	Seeds   [][ed25519.SeedSize]byte // of the private keys, by ID
	// Runs is the Protocol of the Settings. Folders of release d25d40fa do not have it.
	Runs string `json:"Protocol,omitempty"`
}

// loadIdentity reads the folder's cluster.json, or creates it.
func loadIdentity(s Settings) (id identity, err error) {
	path := filepath.Join(s.Dir, "cluster.json")
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		id = identity{s.Nodes, time.Now(), make([][ed25519.SeedSize]byte, s.Nodes+s.Clients), s.Protocol}
		for i := range id.Seeds {
			rand.Read(id.Seeds[i][:])
		}
		data, _ = json.Marshal(id) // these types can always be encoded
		if err := os.MkdirAll(s.Dir, 0o700); err != nil {
			return id, err
		}
		return id, errors.Join(atomicfile.Write(path, data, 0o600), atomicfile.SyncFolder(filepath.Join(s.Dir, "..")))
	}
	if err != nil {
		return id, err
	}
	if err := json.Unmarshal(data, &id); err != nil {
		return id, fmt.Errorf("%s does not describe a cluster (%v): choose another --dir", path, err)
	}
	if id.Servers != s.Nodes || len(id.Seeds) != s.Nodes+s.Clients {
		return id, fmt.Errorf("%s belongs to a cluster with --nodes %d --clients %d: use these numbers, or another --dir", s.Dir, id.Servers, len(id.Seeds)-id.Servers)
	}
	if runs := cmp.Or(id.Runs, s.protocolOnDisks()); runs != "" && runs != s.Protocol {
		return id, fmt.Errorf("%s belongs to a cluster of %s, not of %s: run that one, or choose another --dir", s.Dir, runs, s.Protocol)
	}
	return id, nil
}

func (s Settings) diskOf(id sim.ID) string { return filepath.Join(s.Dir, realnode.Name(id)+".disk") }

// protocolOnDisks tells the protocols of release d25d40fa apart by the types that they have stored.
// It returns "" if it cannot, or if the cluster runs something else, which may be built on one of them.
func (s Settings) protocolOnDisks() string {
	released := []string{"raft", "paxos", "pbft", "tendermint", "hotstuff"}
	for id := sim.ID(0); int(id) < s.Nodes && slices.Contains(released, s.Protocol); id++ {
		for _, name := range realnode.StoredTypes(s.diskOf(id)) {
			if pkg, _, _ := strings.Cut(strings.TrimPrefix(name, "[]"), "."); slices.Contains(released, pkg) {
				return pkg
			}
		}
	}
	return ""
}
