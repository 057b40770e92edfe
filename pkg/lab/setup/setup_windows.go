package setup

import _ "github.com/faultline-go/faultline/pkg/internal/unixonly" // explains why the build fails
