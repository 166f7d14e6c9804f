import type { Glossary } from './terms.ts'

export const clusterscopeGlossaryTerms: Glossary = {
  scenario:
    'The input of a simulation: an initial configuration, network settings, a random seed and a list of actions.',
  run: 'The sequence of steps that results from a scenario. The same scenario always gives the same run. A change, such as a dropped message, starts another run.',
  step: 'One event of a run, such as the arrival of a message, a timer that fires or a crash.',
  'background event':
    'A routine step that changes nothing important, such as a regular heartbeat. It is skipped when you step through a run.',
  seed: 'The number that determines all random choices in a run.',
  fingerprint: 'A hash of all steps of a run. Two runs with the same fingerprint behaved identically.',
  milestone: 'An important step that is labeled on the timeline, such as the step in which a node crashes.',
  frame: 'The state of all nodes and messages after one step.',
  listing: 'The pseudocode of a protocol, shown beside the figure.',
  'protocol role': 'The code that one kind of node runs, such as a client, a replica or a master.',
  challenge: 'A scenario with a goal that you must reach in as few moves as possible.',
  move: 'One action that you take in a challenge, such as dropping a message or crashing a node.',
  invariant:
    'A condition on the state of the whole system. Clusterscope checks the invariants as you step through a run.',
  'temporarily false':
    'The status of an invariant that is allowed to be false while the protocol is still working, for example during a join.',
  violated: 'An invariant is violated if it is false at a step where it must be true.',
  'model checker':
    'A tool that tries every possible order of events to find a violation of an invariant. Limits, such as a maximum number of crashes, keep the search finite.',
  'reachable state':
    'A state that the system can get into through some order of events. It includes the states of all nodes and the messages in flight.',
  counterexample: 'A run that violates an invariant.',
}
