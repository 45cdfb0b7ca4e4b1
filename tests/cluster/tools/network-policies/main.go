// network-policies enforces the NetworkPolicies of the cluster for the pods of one node: it writes
// them as one nftables table of the network namespace that it runs in, anew with every change.
//
// As with Calico, a connection that stands when a policy forbids it goes on.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"log"
	"os/exec"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	v1 "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

// Changes that come close together are written once.
const pause = 50 * time.Millisecond

// trim drops what the rules do not need: every node knows every pod.
func trim(object any) (any, error) {
	switch o := object.(type) {
	case *v1.Pod:
		o.ManagedFields, o.Annotations = nil, nil
		o.Spec.Volumes = nil
		o.Status.ContainerStatuses, o.Status.InitContainerStatuses, o.Status.Conditions = nil, nil, nil
	case metav1.Object:
		o.SetManagedFields(nil)
	}
	return object, nil
}

// hasAddress is false for a pod of the node's own network, which no policy selects, and for one
// that has ended, whose address may be another pod's by now.
func hasAddress(pod *v1.Pod) bool {
	return !pod.Spec.HostNetwork && pod.Status.PodIP != "" && pod.Status.Phase != v1.PodSucceeded && pod.Status.Phase != v1.PodFailed
}

func look(node string, factory informers.SharedInformerFactory) (view, error) {
	out := view{node: node, namespaces: map[string]labels.Set{}}
	pods, err := factory.Core().V1().Pods().Lister().List(labels.Everything())
	if err != nil {
		return out, err
	}
	namespaces, err := factory.Core().V1().Namespaces().Lister().List(labels.Everything())
	if err != nil {
		return out, err
	}
	out.policies, err = factory.Networking().V1().NetworkPolicies().Lister().List(labels.Everything())
	for _, namespace := range namespaces {
		out.namespaces[namespace.Name] = namespace.Labels
	}
	out.pods = slices.DeleteFunc(pods, func(pod *v1.Pod) bool { return !hasAddress(pod) })
	// The same state gives the same text, which is not written again.
	slices.SortFunc(out.pods, func(a, b *v1.Pod) int { return cmp.Compare(a.Status.PodIP, b.Status.PodIP) })
	slices.SortFunc(out.policies, func(a, b *networking.NetworkPolicy) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return out, err
}

// latecomers imitates kube-router, the engine of k3s, which admits a new pod as a client only after a while.
type latecomers struct {
	delay     time.Duration
	firstSeen map[types.UID]time.Time
}

func (l *latecomers) among(pods []*v1.Pod) map[types.UID]bool {
	out, seen := map[types.UID]bool{}, map[types.UID]time.Time{}
	for _, pod := range pods {
		since, known := l.firstSeen[pod.UID]
		if !known && l.firstSeen != nil { // those from before the daemon's start are not new
			since = time.Now()
		}
		seen[pod.UID] = since
		if time.Since(since) < l.delay {
			out[pod.UID] = true
		}
	}
	l.firstSeen = seen
	return out
}

func write(table string) error {
	nft := exec.Command("nft", "-f", "-")
	nft.Stdin = strings.NewReader(table)
	if said, err := nft.CombinedOutput(); err != nil {
		return fmt.Errorf("nft: %w: %s\n%s", err, said, table)
	}
	return nil
}

func run(ctx context.Context, kubeconfig, node string, delay time.Duration) error {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return err
	}
	config.ContentType = "application/vnd.kubernetes.protobuf"
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	factory := informers.NewSharedInformerFactoryWithOptions(client, 0, informers.WithTransform(trim))
	changed := make(chan struct{}, 1)
	note := func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	for _, informer := range []cache.SharedIndexInformer{
		factory.Core().V1().Pods().Informer(),
		factory.Core().V1().Namespaces().Informer(),
		factory.Networking().V1().NetworkPolicies().Informer(),
	} {
		if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc:    func(any) { note() },
			UpdateFunc: func(any, any) { note() },
			DeleteFunc: func(any) { note() },
		}); err != nil {
			return err
		}
	}
	factory.Start(ctx.Done())
	factory.WaitForCacheSync(ctx.Done())
	late := latecomers{delay: delay}
	for written := ""; ; time.Sleep(pause) {
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
		state, err := look(node, factory)
		if err != nil {
			return err
		}
		if state.strangers = late.among(state.pods); len(state.strangers) > 0 {
			note()
		}
		state.rejects = delay > 0
		table := state.table()
		if table == written {
			continue
		}
		// What stands goes on; the next change tries again.
		if err := write(table); err != nil {
			log.Print(err)
			continue
		}
		written = table
	}
}

func main() {
	kubeconfig := flag.String("kubeconfig", "", "credentials")
	node := flag.String("node", "", "the node whose pods are guarded")
	delay := flag.Duration("delay", 0, "admit a new pod only after this time, and reject instead of dropping")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	if err := run(ctx, *kubeconfig, *node, *delay); err != nil {
		log.Fatal(err)
	}
}
