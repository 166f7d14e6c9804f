import { GRAINS, type Grain } from '../../../experiments/mesos/utilizationLoads.ts'
import type { Figures, Outcome } from '../../../experiments/mesos/utilizationRun.ts'

interface Words {
  readonly name: string
  /** The same within a sentence. */
  readonly inText: string
  /** What sets it apart. */
  readonly character: string
  readonly decisions: (figures: Figures) => string
}

/** What the runs of a page are told apart by: the architecture, or how the work is cut. */
export const wordsOf = ({ load, scheduler }: Outcome): Words => WORDS[load in GRAINS ? (load as Grain) : scheduler]

/** What the architectures and the grains are called on their pages. */
export const WORDS: Readonly<Record<Outcome['scheduler'] | Grain, Words>> = {
  coarse: {
    name: 'Coarse-grained',
    inText: 'coarse-grained',
    character: 'Hadoop runs 10 tasks of 100 s',
    decisions: ({ decisions }) => `${decisions} offers answered`,
  },
  fine: {
    name: 'Fine-grained',
    inText: 'fine-grained',
    character: 'Hadoop runs 100 tasks of 10 s',
    decisions: ({ decisions }) => `${decisions} offers answered`,
  },
  static: {
    name: 'Static partitioning',
    inText: 'static partitioning',
    character: 'Half the machines per framework',
    decisions: ({ decisions }) => `${decisions} decisions, one per job`,
  },
  global: {
    name: 'Global scheduler',
    inText: 'global scheduler',
    character: 'Knows every task in advance',
    decisions: () => '1 plan, made in advance',
  },
  mesos: {
    name: 'Mesos offers',
    inText: 'Mesos offers',
    character: 'Resources are locked while offered',
    decisions: ({ decisions }) => `${decisions} offers answered`,
  },
  sharedState: {
    name: 'Shared state',
    inText: 'shared state',
    character: 'No locks; the first commit wins',
    decisions: ({ decisions, conflicts }) => `${decisions} commits, ${conflicts} conflicts`,
  },
}
