import { sum } from 'd3-array'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { hdfsBytesReadAndWrittenByJob } from '../../../protocols/mapreduce/chain/files.ts'
import type { ChainedJobProgress } from '../../../protocols/mapreduce/chain/progress.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { formatChainedJobName } from '../text/chainText.ts'
import styles from './ChainedJobsTable.module.css'

const formatBytes = (bytes: number | undefined): string =>
  bytes === undefined ? '–' : `${formatWithSeparators(bytes)} B`

/** Lists the jobs of a chain with the bytes that each job has read from HDFS and written to HDFS so far. */
export function ChainedJobsTable({ jobs }: { jobs: readonly ChainedJobProgress[] }) {
  const bytes = jobs.map(({ record }) => record && hdfsBytesReadAndWrittenByJob(record))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard user must be able to scroll a long chain
    <div className={styles.jobs} tabIndex={0} role="group" aria-label="Jobs of the chain">
      <Table
        isCompact
        alignRight="values"
        titles={[
          'Job',
          'Status',
          { title: 'Read', 'aria-label': 'Read from HDFS' },
          { title: 'Written', 'aria-label': 'Written to HDFS' },
        ]}
        sections={
          <tfoot>
            <tr data-chained-job="total">
              <th scope="row" colSpan={2}>
                Total HDFS traffic
              </th>
              <td>{formatBytes(sum(bytes, (job) => job?.read))}</td>
              <td>{formatBytes(sum(bytes, (job) => job?.written))}</td>
            </tr>
          </tfoot>
        }
      >
        {jobs.map((job, i) => (
          <tr key={job.job} data-chained-job={job.job} className={styles[job.status]}>
            <th scope="row" className={styles.name}>
              <b>{job.job}</b> {formatChainedJobName(job)}
            </th>
            <td>{job.status}</td>
            <td>{formatBytes(bytes[i]?.read)}</td>
            <td>{formatBytes(bytes[i]?.written)}</td>
          </tr>
        ))}
      </Table>
    </div>
  )
}
