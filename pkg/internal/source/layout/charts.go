package layout

// ChartPackages are compiled in advance, together with everything that they import.
// ChartPackages whose names are already taken, such as draw and types, need an import.
var ChartPackages = []string{
	"github.com/go-echarts/go-echarts/v2/charts",
	"github.com/go-echarts/go-echarts/v2/components",
	"github.com/go-echarts/go-echarts/v2/opts",
	"gonum.org/v1/plot",
	"gonum.org/v1/plot/palette/brewer",
	"gonum.org/v1/plot/palette/moreland",
	"gonum.org/v1/plot/plotter",
	"gonum.org/v1/plot/plotutil",
	"gonum.org/v1/plot/vg",
	"gonum.org/v1/plot/vg/vgeps",
	"gonum.org/v1/plot/vg/vgimg",
	"gonum.org/v1/plot/vg/vgpdf",
	"gonum.org/v1/plot/vg/vgsvg",
	"gonum.org/v1/plot/vg/vgtex",
}

// ChartTags is the flag with which the packages for cells are compiled. It leaves out
// gonum's writers for formats that no notebook shows.
const ChartTags = "-tags=minimal"
