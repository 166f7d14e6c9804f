import { getClusterSharingFacts } from '../../../../experiments/mesos/pages/sharing/facts.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/**
 * The steps of the guided tour through the sharing page: how the 100 agents are shared, how Hadoop starves, and what
 * helps.
 */
export const clusterSharingKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: '20/nothing',
      claim: 'Hadoop is the only framework on this 100-node cluster, so it gets *all 100 agents*.',
      check: checksFromExpectedValues({ Hadoop: 100 }),
    },
    {
      rest: '50/nothing',
      claim: 'Dynamic resource sharing: as Hadoop’s short tasks end, MPI takes *24 agents*. Hadoop keeps the other 76.',
      check: checksFromExpectedValues({ MPI: 24, Hadoop: 76 }),
    },
    {
      rest: '90/nothing',
      claim:
        'Two Spark notebooks (interactive sessions) join as *separate frameworks*. They are usually idle, but right now they use 12 agents.',
      check: checksFromExpectedValues({ Spark: 12 }),
      question: 'Six more notebooks will open, and they are mostly idle. Which framework will lose agents?',
    },
    {
      rest: '180/nothing',
      claim:
        'Idle notebooks have the lowest shares, so they get every offer and decline it. *Hadoop starves*: it has only 9 agents.',
      check: checksFromExpectedValues({ offered: 54, Hadoop: 9, waiting: 1014 }),
      notes:
        'DRF offers resources to the framework with the lowest share. With eight notebooks, that is nearly always an idle notebook, which declines the offer.',
    },
    {
      rest: '200/nothing/suppress@180',
      claim:
        'Idle notebooks now ask the master not to send them offers (they *suppress offers*). As a result, Hadoop grows to 64 agents.',
      check: checksFromExpectedValues({ Hadoop: 64, offered: 0 }),
    },
  ],
  draw: async (...of) => (await import('./drawThumbnail.tsx')).drawClusterSharingThumbnail(...of),
  facts: getClusterSharingFacts,
}
