- check: overtake
  text: |2
    	p.Early[from] = append(p.Early[from], letter)
    	next := func(l totalorder.Letter) bool { return l.N == p.Seen[from]+1 }
    	for slices.ContainsFunc(p.Early[from], next) {
    		i := slices.IndexFunc(p.Early[from], next)
    		letter := p.Early[from][i]
    		p.Early[from] = slices.Delete(p.Early[from], i, i+1)
    		p.Seen[from]++
    		p.hear(env, from, letter)
    	}
  before: "\tp.hear(env, from, letter)\n"
