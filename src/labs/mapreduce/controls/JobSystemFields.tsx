import type { ReactElement } from 'react'
import { JOB_FIELDS } from '../../../problems/mapreduce/jobFields.ts'
import { userDefinedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import type { MapReduceConfig, Partitioner } from '../../../protocols/mapreduce/config.ts'
import { ValuesForm } from '../../ValuesForm.tsx'
import { editMapReduceConfig } from '../typedRun.ts'

const PARTITION_RULES: Readonly<Record<Partitioner, string>> = {
  hash: 'A key goes to reducer hash(key) mod the number of reducers. The hash is Java’s String.hashCode.',
  text: 'A key goes to reducer hash(key) mod the number of reducers. The hash is Hadoop’s Text.hashCode.',
  firstLetter: 'Each reducer gets one part of the alphabet. Keys that do not start with a to z go to reducer 0.',
}

/** The system's fields that apply to any job, even to a job with a large input or with its own functions. */
export function JobSystemFields({ config }: { config: MapReduceConfig }): ReactElement {
  const { combiner, partitioner } = JOB_FIELDS
  const help = userDefinedJobsOf(config).some(({ partition }) => partition !== undefined)
    ? `${PARTITION_RULES[config.partitioner]} A job with its own partition function ignores this setting.`
    : PARTITION_RULES[config.partitioner]
  return (
    <ValuesForm
      definition={{ fields: { combiner, partitioner }, help }}
      texts={{ combiner: config.combiner ? 'on' : 'off', partitioner: config.partitioner }}
      failure={{}}
      onChange={(name, text) =>
        editMapReduceConfig(
          name,
          name === 'combiner' ? { combiner: text === 'on' } : { partitioner: text as Partitioner },
        )
      }
    />
  )
}
