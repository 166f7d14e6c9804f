import { softwareStacksFacts } from '../../../../experiments/tiers/pages/software-stacks/facts.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/** The key steps that introduce the three layers, and then the Hadoop and Berkeley stacks. */
export const softwareStacksKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: 'part=processing',
      claim:
        'A big data stack has *three layers*. The processing layer is on top of the resource management layer and the storage layer.',
      check: checksFromExpectedValues({ base: ['resources', 'storage'] }),
    },
    {
      rest: 'part=hive',
      claim:
        'In the Hadoop stack, *Hive* depends on HadoopMR, Yarn and HDFS. Its equivalent in the Berkeley stack (BDAS) is SparkSQL.',
      check: checksFromExpectedValues({ base: ['mr', 'yarn', 'hdfs'], counterparts: ['sql'] }),
      question: 'Which components stop working without HadoopMR?',
    },
    {
      rest: 'part=mr&without=mr',
      claim: 'Without HadoopMR, only *Hive and Pig* stop working. Storm, Impala and Giraph do not use HadoopMR.',
      check: checksFromExpectedValues({ stopped: ['hive', 'pig'] }),
      question: 'Which components stop working without Spark Core?',
      notes:
        'In this diagram Giraph runs directly on Yarn. In practice it is often started as a MapReduce job that has only map tasks.',
    },
    {
      rest: 'part=spark&without=spark',
      claim:
        'In BDAS, Spark Core runs the tasks of the other processing components. Without Spark Core, *8 components* stop working.',
      check: checksFromExpectedValues({ 'stopped.length': 8 }),
    },
    {
      rest: 'part=mesos',
      claim:
        '*Mesos* is the resource manager of BDAS, like Yarn in Hadoop. It divides the cluster’s machines among the frameworks.',
      check: checksFromExpectedValues({ counterparts: ['yarn'] }),
    },
  ],
  draw: async (...of) => (await import('./drawThumbnail.tsx')).drawSoftwareStacksThumbnail(...of),
  facts: softwareStacksFacts,
}
