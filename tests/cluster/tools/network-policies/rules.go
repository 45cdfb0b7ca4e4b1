package main

import (
	"fmt"
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// A view is what the rules of one node are made of.
type view struct {
	node       string
	pods       []*v1.Pod
	namespaces map[string]labels.Set
	policies   []*networking.NetworkPolicy
	strangers  map[types.UID]bool // pods that no selector of a peer finds yet
	rejects    bool
}

// A direction says which end of a connection a chain looks at: the pod that a policy selects is the
// destination of ingress and the source of egress.
type direction struct {
	kind         networking.PolicyType
	chain        string
	priority     int
	own, foreign string
}

var directions = []direction{
	{networking.PolicyTypeEgress, "egress", 0, "saddr", "daddr"},
	{networking.PolicyTypeIngress, "ingress", 1, "daddr", "saddr"},
}

// table is the node's whole table. A packet has to be accepted by both chains: "accept" only ends the
// chain it stands in. What the node itself sends, as the kubelet's probes, is not forwarded and passes.
func (v view) table() string {
	var out strings.Builder
	out.WriteString("table ip network-policies\ndelete table ip network-policies\ntable ip network-policies {\n")
	for _, d := range directions {
		fmt.Fprintf(&out, "chain %s {\ntype filter hook forward priority %d\n", d.chain, d.priority)
		out.WriteString("ct state established,related accept\n")
		isolated := []string{}
		for _, policy := range v.policies {
			if !slices.Contains(policy.Spec.PolicyTypes, d.kind) {
				continue
			}
			selected := v.selectedHere(policy)
			isolated = append(isolated, addresses(selected)...)
			for _, line := range v.accepted(policy, d, selected) {
				fmt.Fprintf(&out, "%s accept comment \"%.100s\"\n", line, policy.Namespace+"/"+policy.Name)
			}
		}
		if len(isolated) > 0 {
			verdict := "drop"
			if v.rejects {
				verdict = "reject"
			}
			fmt.Fprintf(&out, "ip %s %s counter %s\n", d.own, set(isolated), verdict)
		}
		out.WriteString("}\n")
	}
	out.WriteString("}\n")
	return out.String()
}

// A rule is an entry of spec.ingress or spec.egress.
type rule struct {
	peers []networking.NetworkPolicyPeer
	ports []networking.NetworkPolicyPort
}

func rulesOf(policy *networking.NetworkPolicy, kind networking.PolicyType) []rule {
	var out []rule
	if kind == networking.PolicyTypeIngress {
		for _, r := range policy.Spec.Ingress {
			out = append(out, rule{r.From, r.Ports})
		}
		return out
	}
	for _, r := range policy.Spec.Egress {
		out = append(out, rule{r.To, r.Ports})
	}
	return out
}

// accepted has one match for each peer and port of each rule.
func (v view) accepted(policy *networking.NetworkPolicy, d direction, selected []*v1.Pod) []string {
	if len(selected) == 0 {
		return nil
	}
	own := "ip " + d.own + " " + set(addresses(selected))
	var out []string
	// No policy keeps a pod from itself, as through its own Service.
	for _, address := range addresses(selected) {
		out = append(out, fmt.Sprintf("ip saddr %s ip daddr %s", address, address))
	}
	for _, rule := range rulesOf(policy, d.kind) {
		for _, peer := range v.peersOf(policy.Namespace, rule.peers) {
			receivers := selected
			if d.kind == networking.PolicyTypeEgress {
				receivers = peer.pods
			}
			for _, port := range portsOf(rule.ports, receivers) {
				out = append(out, strings.Join(slices.DeleteFunc(
					[]string{own, peer.match(d.foreign), port}, func(s string) bool { return s == "" }), " "))
			}
		}
	}
	return out
}

// A peer is everybody, the pods that selectors find, or a range of addresses.
type peer struct {
	everybody bool
	pods      []*v1.Pod
	block     *networking.IPBlock
}

func (p peer) match(end string) string {
	if p.everybody {
		return ""
	}
	if p.block == nil {
		return "ip " + end + " " + set(addresses(p.pods))
	}
	out := "ip " + end + " " + p.block.CIDR
	for _, except := range p.block.Except {
		out += " ip " + end + " != " + except
	}
	return out
}

func (v view) peersOf(namespace string, named []networking.NetworkPolicyPeer) []peer {
	if len(named) == 0 {
		return []peer{{everybody: true, pods: v.pods}}
	}
	var out []peer
	for _, one := range named {
		if one.IPBlock != nil {
			if !strings.Contains(one.IPBlock.CIDR, ":") { // the cluster has no IPv6
				out = append(out, peer{block: one.IPBlock})
			}
			continue
		}
		if pods := v.find(namespace, one); len(pods) > 0 {
			out = append(out, peer{pods: pods})
		}
	}
	return out
}

func (v view) find(namespace string, wanted networking.NetworkPolicyPeer) []*v1.Pod {
	var out []*v1.Pod
	for _, pod := range v.pods {
		here := pod.Namespace == namespace
		if wanted.NamespaceSelector != nil {
			here = matches(wanted.NamespaceSelector, v.namespaces[pod.Namespace])
		}
		if here && !v.strangers[pod.UID] && (wanted.PodSelector == nil || matches(wanted.PodSelector, pod.Labels)) {
			out = append(out, pod)
		}
	}
	return out
}

func (v view) selectedHere(policy *networking.NetworkPolicy) []*v1.Pod {
	var out []*v1.Pod
	for _, pod := range v.pods {
		if pod.Spec.NodeName == v.node && pod.Namespace == policy.Namespace && matches(&policy.Spec.PodSelector, pod.Labels) {
			out = append(out, pod)
		}
	}
	return out
}

// The API server has refused what is no selector.
func matches(selector *metav1.LabelSelector, of labels.Set) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(of)
}

// portsOf has the matches for the ports that a rule names; one empty match when it names none.
func portsOf(named []networking.NetworkPolicyPort, receivers []*v1.Pod) []string {
	if len(named) == 0 {
		return []string{""}
	}
	var out []string
	for _, port := range named {
		protocol := "tcp"
		if port.Protocol != nil {
			protocol = strings.ToLower(string(*port.Protocol))
		}
		switch {
		case port.Port == nil:
			out = append(out, "ip protocol "+protocol)
		case port.Port.Type == intstr.String:
			out = append(out, portsCalled(port.Port.StrVal, protocol, receivers)...)
		case port.EndPort != nil:
			out = append(out, fmt.Sprintf("%s dport %d-%d", protocol, port.Port.IntVal, *port.EndPort))
		default:
			out = append(out, fmt.Sprintf("%s dport %d", protocol, port.Port.IntVal))
		}
	}
	return out
}

// The same name may stand for another number in every pod that receives.
func portsCalled(name, protocol string, receivers []*v1.Pod) []string {
	var out []string
	for _, pod := range receivers {
		containers := slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) // sidecars are among the latter
		for _, container := range containers {
			for _, port := range container.Ports {
				if port.Name == name && strings.EqualFold(string(port.Protocol), protocol) {
					out = append(out, fmt.Sprintf("ip daddr %s %s dport %d", pod.Status.PodIP, protocol, port.ContainerPort))
				}
			}
		}
	}
	return out
}

func addresses(pods []*v1.Pod) []string {
	var out []string
	for _, pod := range pods {
		out = append(out, pod.Status.PodIP)
	}
	return out
}

func set(members []string) string {
	members = slices.Clone(members)
	slices.Sort(members)
	return "{ " + strings.Join(slices.Compact(members), ", ") + " }"
}
