package setup

import _ "github.com/faultline-go/faultline/pkg/internal/system/unixonly" // explains why the build fails
