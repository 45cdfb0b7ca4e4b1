# What `--help` prints: the list of verbs, or one verb with an example.

show_help() {
    case ${1:-} in
        up) help_up ;;
        node | zone) help_switch ;;
        partition) help_partition ;;
        component) help_component ;;
        network-policies) help_network_policies ;;
        exec | kubectl | helm | kubeconfig | netns | forward) help_access ;;
        load-image | load-oldest | load-tools) help_load_image ;;
        *) help_small "${1:-}" ;;
    esac
}

help_verbs() {
    cat <<-TEXT
	A real multi-node Kubernetes on this one Linux machine. Needs root; run by tests and by you.

	  cluster up [--nodes N] [--zones N] [--kubernetes X.Y]   raise it (6 nodes in 3 zones)
	  cluster down                       take everything back
	  cluster status                     what runs; 1 when no cluster is up
	  cluster preflight                  what this machine lacks, with the remedy; changes nothing
	  cluster build                      only fill the caches
	  cluster version                    print the Kubernetes version that is up, or that "up" would start

	  cluster kubectl ARGS...            cluster helm ARGS...
	  cluster exec -- CMD                run CMD where the API server and the pods can be reached
	  cluster forward PORT               let this machine reach a port that a command of exec has on 127.0.0.1
	  cluster forward PORT ADDRESS:PORT  let this machine reach a Service
	  cluster kubeconfig                 print the path of the kubeconfig (for use with exec)
	  cluster netns NODE                 print the path of a node's network namespace
	  cluster images                     print the images of the current servers, as "postgres postgres:18.6"
	  cluster load-image FILE.tar        an OCI or docker archive into every node
	  cluster load-oldest SERVER...      build and load the oldest supported version of a server
	  cluster load-tools                 build and load base:1 and tools:1
	  cluster logs [-f] COMPONENT        of the control plane or of NODE/DAEMON

	  cluster node off|on|freeze|thaw|cut|heal NODE...       power, pause and cable of nodes
	  cluster zone off|on|freeze|thaw|cut|heal ZONE...       of all nodes of a zone
	  cluster partition A B | heal       nodes, zones or "control" that cannot reach each other
	  cluster component crash|restart|freeze|thaw NAME       one daemon, as kube-apiserver or kn1/kubelet
	  cluster network-policies on|off    whether NetworkPolicies are enforced (off)

	cluster VERB --help says more. Caches: $CACHE (SCALABLEAPP_CACHE); run: $STATE (SCALABLEAPP_STATE).
	TEXT
}

help_up() {
    cat <<-TEXT
	cluster up [--nodes N] [--zones N] [--profile real|scale] [--kubernetes X.Y] [--kubernetes-defaults] [--ipv6] [--domain NAME]

	  --nodes N       real: 0 to $MAX_NODES (6); 0 is the control plane only, in 3 s.
	                  scale: 0 to $MAX_FAKE_NODES simulated nodes ($DEFAULT_FAKE_NODES)
	  --zones N       1 to 9 (3); nodes kn1, kn2, ... are spread over z1, z2, ... in turn
	  --profile real  kubelets, containers, cluster DNS, metrics, volumes
	  --profile scale the real control plane with nodes and pods simulated by kwok
	  --kubernetes X.Y
	                  ${PACKAGED_KUBERNETES// /, }: from conda-forge, with micromamba; $COMPILED_KUBERNETES: compiled.
	                  Default: SCALABLEAPP_KUBERNETES, else ${PACKAGED_KUBERNETES##* } if micromamba is in the PATH, else $COMPILED_KUBERNETES
	  --kubernetes-defaults
	                  Kubernetes' own timers: a node is missed after 50 s instead of 8, its pods are
	                  evicted 300 s later instead of 10, the autoscaler runs every 15 s instead of 5, mounted
	                  Secrets are refreshed every 60 s instead of 10, and DNS is cached for 30 s instead of 5
	  --ipv6          pods and Services have only IPv6 addresses; no partitions or NetworkPolicies
	  --domain NAME   the DNS domain (cluster.local)

	The first time builds the programs and the images (up to 10 minutes), later 20 s.
	A cluster that is up already stays as it is. Interrupted (Ctrl-C) or failed, it takes itself back.

	  cluster up && cluster kubectl get nodes
	TEXT
}

help_switch() {
    cat <<-TEXT
	cluster node off|on|freeze|thaw|cut|heal NODE...      (kn1, kn2, ...)
	cluster zone off|on|freeze|thaw|cut|heal ZONE...      (z1, z2, ...)

	  off, on       power: every process dies at once; disks and images are there again after "on"
	  freeze, thaw  every process of the node stops in the middle of what it does, and goes on later
	  cut, heal     the network cable: the node lives, and hears and says nothing

	With --profile scale only "zone off|on" exist.

	  cluster zone off z2; cluster kubectl get nodes -w     (NotReady after 8 to 10 s)
	TEXT
}

help_partition() {
    cat <<-TEXT
	cluster partition A B      A and B cannot reach each other, nodes and pods; all else works
	cluster partition heal     removes every partition

	A and B are nodes (kn1), zones (z1) or "control" (the API server and what runs beside it).

	  cluster partition z1 z2
	TEXT
}

help_component() {
    cat <<-TEXT
	cluster component crash|restart|freeze|thaw NAME

	  NAME  etcd, kube-apiserver, kube-controller-manager, kube-scheduler, metrics-server, disk-service,
	        or NODE/containerd, NODE/kubelet, NODE/kube-proxy

	A crash is a SIGKILL, and nothing starts it again but "restart".

	  cluster component crash kube-apiserver; sleep 20; cluster component restart kube-apiserver
	TEXT
}

help_network_policies() {
    cat <<-TEXT
	cluster network-policies on|late|off

	From "on" to "off" every node lets through what the NetworkPolicies of the cluster allow, in both directions.
	It is off after "up". As with Calico, a connection that is open when a policy forbids it goes on.
	With "late", as on k3s, the connections of a new pod are refused for its first 5 s.

	  cluster network-policies on
	  nsenter --net=\$(cluster netns kn1) nft list table ip network-policies      what it comes to on a node
	TEXT
}

help_access() {
    cat <<-TEXT
	cluster kubectl ARGS...    cluster helm ARGS...    cluster exec -- CMD...    cluster kubeconfig    cluster netns NODE

	The cluster has a network of its own: from outside of it nothing can be reached. exec runs a command
	inside, with KUBECONFIG set and kubectl and helm in PATH; pods answer there by their addresses.
	kubeconfig prints a path that is of use in there:

	  cluster exec -- build/dev/operator/scalableapp-operator --kubeconfig "\$(cluster kubeconfig)"
	  cluster exec -- curl http://POD-ADDRESS:8080/

	forward leads a port of this machine's 127.0.0.1 to the same port in there, for a browser:

	  cluster forward 8080 & cluster kubectl port-forward service/shop 8080:80

	On a node Services answer as well, by their addresses:

	  nsenter --net=\$(cluster netns kn1) curl http://SERVICE-ADDRESS/
	  cluster forward 8080 SERVICE-ADDRESS:80      for a browser, through any node that is on
	TEXT
}

help_load_image() {
    cat <<-TEXT
	cluster load-image FILE.tar

	Loads an OCI or docker archive into every node that is on, in parallel, and into the others when they are
	switched on. Pods find it by its name when imagePullPolicy is IfNotPresent. To make one of a binary:

	  tests/cluster/image --name shop:1 --entrypoint /usr/bin/shop --out shop.tar build/dev/examples/shop/shop
	  cluster load-image shop.tar

	Images every node has from the start: those of "cluster images", web:1 (a tiny web server) and pause:1.

	cluster load-tools

	Builds base:1 (a Debian) and tools:1 (dig, ping, tcpdump), once per machine, and loads them.

	cluster load-oldest SERVER...      ($OLDEST_SERVERS)

	Builds the oldest supported version of each server, once per machine, and loads it:
	postgres:15 redis:7.0 rabbitmq:3.10 haproxy:2.6 nginx:1.22 pgbouncer:1.
	TEXT
}

help_small() {
    case $1 in
        down) echo "cluster down: ends every process and removes every namespace, mount, cgroup and file of the cluster. Caches stay. Twice is harmless." ;;
        status) echo "cluster status: what is up, and whether each part runs. Exit 0 when a cluster is up, 1 when not." ;;
        build) echo "cluster build: downloads or compiles Kubernetes and makes the images, once per machine, so that 'up' is quick. With --test-images also base:1, tools:1 and the oldest PostgreSQL, which the default tests load. With --print only the names of the folders it fills." ;;
        version) echo "cluster version: the Kubernetes version of the cluster that is up, as X.Y. When none is up, the version that 'cluster up' would start." ;;
        images) echo "cluster images: one line for each current server, its name and its image. The tag is the version that Debian had when the image was built." ;;
        preflight) echo "cluster preflight: names what this machine lacks, each with its remedy. Changes nothing. Exit 0 when nothing is lacking."
            echo "  --before-packages   only what no package would cure" ;;
        logs) echo "cluster logs [-f] COMPONENT: etcd, kube-apiserver, ..., or kn1/kubelet, kn1/containerd, kn1/kube-proxy, kn1/boot." ;;
        *) help_verbs ;;
    esac
}
