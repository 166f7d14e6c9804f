import type { Glossary } from './terms.ts'

export const mesosGlossaryTerms: Glossary = {
  framework:
    'A system such as Hadoop or MPI that runs on Mesos. Its own scheduler decides which tasks to launch on the offered resources.',
  agent: 'A machine that reports its resources to the Mesos master and runs tasks. The slides call it a slave.',
  executor: 'A framework’s process on an agent. It runs that framework’s tasks there.',
  'resource offer|offer':
    'A list of free resources that the master proposes to one framework. Until the framework replies, these resources count as part of its share.',
  'allocation module': 'The replaceable part of the Mesos master that chooses which framework receives the next offer.',
  'dominant share':
    'A framework’s largest share of any one resource. A framework with 20% of the CPUs and 50% of the memory has a dominant share of 50%.',
  'DRF|dominant resource fairness':
    'Dominant resource fairness: the policy that offers resources to the framework with the smallest dominant share.',
  'static partitioning':
    'Giving each framework its own fixed set of machines. Other frameworks cannot use these machines, even when the machines are idle.',
  'two-level scheduler':
    'A design in which the master decides how many resources each framework gets, and each framework decides which tasks to run on them.',
  utilization: 'The fraction of the cluster’s resources that is in use.',
  makespan: 'The time from the arrival of the first task until the last task finishes.',
  'decline|declined': 'To return offered resources to the master unused.',
  filter: 'A rule that stops the master from offering declined resources to the same framework again for a while.',
  'suppress|suppresses|suppressed':
    'To ask the master to stop sending offers, usually because the framework has no waiting tasks.',
  revive: 'To ask the master for offers again. Reviving also clears the framework’s filters.',
  rescind: 'To withdraw an offer that the framework has not yet answered.',
  role: 'In Mesos, a group of frameworks that receives one share of the cluster’s resources.',
  quota:
    'The amount of resources that is guaranteed to a role. Only the remaining resources are divided by fair sharing.',
  weight:
    'A number that sets the size of a fair share. A role or framework with twice the weight should get twice the resources.',
  'global scheduler|monolithic scheduler':
    'One scheduler that places the tasks of all frameworks. It can optimize the whole schedule, but it is complex, and hard to scale and to extend.',
  'fine-grained sharing':
    'Allocating resources to single, short tasks. In coarse-grained sharing, a framework instead holds whole machines for a long time.',
  'delay scheduling':
    'A framework declines offers for a limited time while it waits for a machine that stores a task’s input. This improves data locality.',
  'gang scheduling':
    'Starting all tasks of a job at the same time, because they communicate and cannot make progress alone.',
  starvation: 'A task or framework waits indefinitely, because the resources that it needs are always given to others.',
  'preemption|revocation':
    'Stopping a running task to give its resources to another framework. The task’s unfinished work is usually lost.',
  'sharing incentive':
    'The guarantee that each of n frameworks can run at least as many tasks in the shared cluster as with a fixed 1/n of every resource.',
}
