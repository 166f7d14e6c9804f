import type { PhraseTable } from '../../../engine/text/phraseTable.ts'
import { hadoopJobCounters } from '../../../protocols/mapreduce/result.ts'
import type { MapReduceJob } from '../../../protocols/mapreduce/state.ts'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import styles from './JobCountersPopup.module.css'

/**
 * The counters have the same names and values as in Hadoop, except for `SHUFFLED_BYTES`, which Hadoop does not have.
 */
const COUNTER_DESCRIPTIONS: PhraseTable = {
  MAP_INPUT_RECORDS: 'Lines read by map tasks',
  MAP_OUTPUT_RECORDS: 'Pairs emitted by map tasks',
  MAP_OUTPUT_BYTES: 'Bytes emitted by map tasks',
  COMBINE_INPUT_RECORDS: 'Pairs passed to the combiner',
  COMBINE_OUTPUT_RECORDS: 'Pairs emitted by the combiner',
  REDUCE_INPUT_GROUPS: 'Distinct keys received by reducers',
  REDUCE_INPUT_RECORDS: 'Pairs fetched by reducers',
  REDUCE_OUTPUT_RECORDS: 'Pairs written by reducers',
  REDUCE_SHUFFLE_BYTES: 'Bytes fetched by reducers, including length fields and checksums',
  SHUFFLED_BYTES: 'Bytes fetched by reducers, keys and values only',
  DATA_LOCAL_MAPS: 'Map task attempts that ran on a node that stores their input',
  RACK_LOCAL_MAPS: 'Map task attempts whose input was on another node in the same rack',
  NUM_FAILED_MAPS: 'Map task attempts that failed',
  NUM_FAILED_REDUCES: 'Reduce task attempts that failed',
  NUM_KILLED_MAPS: 'Map task attempts that the master stopped or whose worker crashed',
  NUM_KILLED_REDUCES: 'Reduce task attempts that the master stopped or whose worker crashed',
}

/** A popup that lists the job's counters with their values and descriptions. */
export function JobCountersPopup({ job }: { job: MapReduceJob | null }) {
  const values = hadoopJobCounters(job)
  return (
    <Popup
      trigger={
        <button type="button" className={styles.trigger}>
          Counters
        </button>
      }
      className={styles.counters}
      align="end"
      aria-label="Job counters"
    >
      <Table caption="Job counters and their meanings" visuallyHidden="caption" isCompact>
        {Object.entries(COUNTER_DESCRIPTIONS).map(([name, meaning]) => (
          <tr key={name} data-counter={name}>
            <th scope="row" translate="no">
              {name}
            </th>
            <td>{values[name]?.toLocaleString('en')}</td>
            <td>{meaning}</td>
          </tr>
        ))}
      </Table>
    </Popup>
  )
}
