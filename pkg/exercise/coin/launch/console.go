package launch

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/network/verbs"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Commands adds pay, balance and chain to the console of a real cluster.
func (*miner) Commands() verbs.Commands {
	return verbs.Commands{
		Help: `  pay Ann shop 10     pay, with a fee of 1; the names are Ann, Ben, Eve, shop, and miners such as n0
  pay Eve Ben 5 at 2  give the payment to n2 instead of n0
  balance             show each node's balances, or only some, as in: balance Ann shop
  send 0 MineNow{}    let the miner n0 find a block now; wallets do not mine
  send 0 HashRate(50) let n0 try 50 nonces per second; 0 stops it
If there are wallets, Ann's is the first process after the miners, and the shop's is the second.
A wallet reports a payment until it has three confirmations, and again if it loses them.
This chain is a toy. Anybody can compute its keys, so it must never hold anything of value.
`,
		Welcome: `  pay Eve shop 10     pay; the names are Ann, Ben, Eve and shop
  chain               show the latest blocks, and any fork
  balance             show who has how many coins
This chain is a toy, and must never hold anything of value.
`,
		More: `  chain, chain 30     show the latest blocks, and which miners have them
`,
		Clients: []string{"Ann", "shop"},
		Down:    `, or end a payment with "at" and the number of another miner`,
		Verbs:   []string{"pay", "balance", "chain"},
		Parse: func(verb string, args []string, servers, clients int) ([]sim.Request, error) {
			switch verb {
			case "pay":
				return parsePay(args, servers, clients > 0)
			case "balance", "balances":
				return parseBalance(args, servers)
			case "chain":
				return parseChain(args, servers)
			}
			return nil, nil
		},
		IsReply: func(output any) bool { return is[reply](output) || is[listing](output) },
		IsPart:  is[listing],
		Merge:   showChains,
	}
}

func is[T any](value any) bool {
	_, ok := value.(T)
	return ok
}

func parsePay(args []string, servers int, hasWallet bool) (_ []sim.Request, err error) {
	if len(args) != 3 && (len(args) != 5 || !strings.EqualFold(args[3], "at")) {
		return nil, errors.New("pay needs a sender, a receiver and an amount, as in: pay Ann shop 10")
	}
	if _, err := strconv.Atoi(args[1]); err == nil {
		return nil, errors.New("the amount comes after the receiver, as in: pay Ann shop 10")
	}
	var p Pay
	if p.From, err = lookUp(args[0], servers); err != nil {
		return nil, err
	}
	if p.To, err = lookUp(args[1], servers); err != nil {
		return nil, err
	}
	if p.Amount, err = strconv.Atoi(args[2]); errors.Is(err, strconv.ErrRange) && p.Amount > 0 {
		return nil, fmt.Errorf("the amount %s is too large: type balance to see what there is", args[2])
	} else if err != nil || p.Amount < 1 {
		return nil, fmt.Errorf("%q is not an amount: give a whole number of at least 1", args[2])
	}
	to := 0
	switch byWallet := hasWallet && p.From == "Ann"; {
	case byWallet && len(args) == 5:
		return nil, errors.New(`the wallet of Ann sends her payments to every node that it can reach: leave out "at"`)
	case byWallet:
		to = servers
	case len(args) == 5:
		if to, err = strconv.Atoi(strings.TrimPrefix(strings.ToLower(args[4]), "n")); err != nil || to < 0 || to >= servers {
			return nil, fmt.Errorf("%q is not a full node: give a number from 0 to %d", args[4], servers-1)
		}
	}
	return []sim.Request{{To: sim.ID(to), Message: p}}, nil
}

func parseBalance(args []string, servers int) (requests []sim.Request, err error) {
	wanted := make([]string, len(args))
	for i, name := range args {
		if wanted[i], err = lookUp(name, servers); err != nil {
			return nil, err
		}
	}
	for id := range sim.ID(servers) {
		requests = append(requests, sim.Request{To: id, Message: balance{wanted}})
	}
	return requests, nil
}
