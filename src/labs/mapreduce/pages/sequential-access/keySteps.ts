import { computeSequentialAccessFacts } from '../../../../experiments/mapreduce/pages/scan/facts.ts'

import { databaseWorkloadUrlCodec } from '../../../../experiments/mapreduce/pages/scan/urlState.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/** The key steps that explain why MapReduce reads all its input sequentially. */
export const sequentialAccessKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: databaseWorkloadUrlCodec.formatWith({}),
      claim:
        'With random access, updating 1% of the records in a 1 TB database takes *35 days*, because every update needs disk seeks.',
      check: checksFromExpectedValues({ bytes: 1e12, percent: 1, seeking_days: 35 }),
      question: 'Is it faster to rewrite all the records?',
    },
    {
      rest: databaseWorkloadUrlCodec.formatWith({ percent: 100 }),
      claim: 'Sequential access avoids the seeks: a scan that rewrites the whole database takes only *5.6 hours*.',
      check: checksFromExpectedValues({ scanning_hours: 5.6 }),
    },
    {
      rest: databaseWorkloadUrlCodec.formatWith({ percent: 0.1 }),
      claim:
        'Even if only one record in 1,000 changes, random access takes *3.5 days*, so the sequential scan still wins.',
      check: checksFromExpectedValues({ percent: 0.1, seeking_days: 3.5 }),
    },
    {
      rest: databaseWorkloadUrlCodec.formatWith({ percent: 0.0067 }),
      claim:
        'Random access and sequential access *take the same time* when 0.0067% of the records change. That is one record in 15,000.',
      check: checksFromExpectedValues({ turning_percent: 0.0067 }),
    },
    {
      rest: databaseWorkloadUrlCodec.formatWith({ seek_ms: 0.1, rate_mb_s: 500 }),
      claim:
        'A solid-state drive seeks much faster, but the sequential scan still wins if more than *0.13%* of the records change.',
      check: checksFromExpectedValues({ turning_percent: 0.13 }),
      notes:
        'This drive needs 0.1 ms for a seek and transfers 500 MB/s. Compared with the hard disk, it seeks 100 times as fast but transfers data only 5 times as fast.',
    },
  ],
  draw: async (rest, size) => (await import('./thumbnail.ts')).drawSequentialAccessThumbnail(rest, size),
  facts: computeSequentialAccessFacts,
}
