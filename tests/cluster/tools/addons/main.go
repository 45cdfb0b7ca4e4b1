// addons is one binary for what every version of Kubernetes runs with: metrics-server and the
// disk service. The program is chosen by the name it is called by (symbolic links).
package main

import (
	"fmt"
	"os"
	"path/filepath"

	apiserver "k8s.io/apiserver/pkg/server"
	"k8s.io/component-base/logs"
	metrics "sigs.k8s.io/metrics-server/cmd/metrics-server/app"
)

func runMetricsServer() error {
	logs.InitLogs()
	defer logs.FlushLogs()
	return metrics.NewMetricsServerCommand(apiserver.SetupSignalHandler()).Execute()
}

func main() {
	programs := map[string]func() error{
		"metrics-server": runMetricsServer,
		"disk-service":   runDiskService,
	}
	name := filepath.Base(os.Args[0])
	run, known := programs[name]
	if !known {
		fmt.Fprintf(os.Stderr, "no program is called %q\n", name)
		os.Exit(2)
	}
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
