module scalableapp.dev/tests/bench/proxy

go 1.27
