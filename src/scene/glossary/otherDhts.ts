import type { Glossary } from './terms.ts'

export const otherDhtGlossaryTerms: Glossary = {
  overlay: 'A logical network of nodes and their routing links, built on top of the physical network.',
  zone: 'In CAN, the region of the coordinate space that one node owns. The node stores the keys whose points lie in its zone.',
  neighbor: 'In CAN, a node whose zone shares a border with another node’s zone.',
  torus: 'A space whose opposite edges are joined, so that a path that leaves on the right re-enters on the left.',
  prefix:
    'The first digits of an identifier. In Pastry and Tapestry, each hop usually goes to a node that shares a longer prefix with the key.',
  'leaf set':
    'In Pastry, the nodes whose identifiers are closest to a node’s own, on both sides. The leaf set decides the last hop.',
  'routing table':
    'In Pastry and Tapestry, the table in which a node looks up the next hop. Each row is for one length of shared prefix, and each column is for one value of the next digit.',
  root: 'In Tapestry, the node that is responsible for an identifier. Every lookup for that identifier ends at this node.',
  'surrogate routing|surrogate':
    'Tapestry’s rule for a missing digit: if no node has the required digit, the route continues with the next digit that exists.',
  'k-bucket|bucket':
    'In Kademlia, a list of up to k contacts in one range of distances, such as 4 to 7 or 8 to 15. The buckets for the closest nodes may hold more than k contacts.',
  'nearest subtree':
    'In Kademlia, the smallest subtree of identifiers that contains a given node and has at least k nodes. The given node knows every node in this subtree.',
  contact: 'In Kademlia, another node that a node knows and can query.',
  'XOR distance|XOR': 'Kademlia’s distance between two identifiers: their bitwise exclusive or, read as a number.',
}
