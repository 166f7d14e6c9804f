import { Fragment, type ReactNode } from 'react'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair, formatQuotedKey } from '../../../protocols/mapreduce/text/phrases.ts'
import { useView } from '../../../store/view.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import styles from '../follow-word/FollowWordButton.module.css'
import { formatSplitHosts, type InputSplitViewModel } from '../model/inputSplits.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { MapTaskViewModel } from '../model/mapTasks.ts'
import { listKeysReceivedByReducer, type ReduceTaskViewModel } from '../model/reduceTasks.ts'

/** The maximum number of rows in a table. If there are more, the caption gives the total. */
export const MAX_JOB_TABLE_ROWS = 200

/** The table view of a job. It has the same content as the figure, for screen readers and for reading exact values. */
export function JobTable({ model }: { model: JobViewModel }) {
  const { splits, maps, reduces, outputs } = model
  return (
    <TableView>
      <DataTable
        caption={`Map tasks${formatTruncationNote(maps.length)}`}
        titles={['Map task', 'Split stored on', 'Status', 'Worker', 'Pairs emitted', 'Partitions']}
        rows={maps.slice(0, MAX_JOB_TABLE_ROWS).map((map) => ({
          'data-row': `m${map.index}`,
          cells: [
            map.index,
            formatSplitHosts(splits[map.index] as InputSplitViewModel),
            map.activity ?? map.status,
            formatWorkers(map),
            map.lineOf === undefined ? map.pairs : `0 (map task ${map.lineOf} reads this split’s text)`,
            renderPartitions(map),
          ],
        }))}
      />
      <DataTable
        caption={`Reducers${formatTruncationNote(reduces.length)}`}
        titles={['Reducer', 'Keys', 'Status', 'Worker', 'Values received', 'Output']}
        rows={reduces.slice(0, MAX_JOB_TABLE_ROWS).map((reduce) => ({
          'data-row': `r${reduce.index}`,
          cells: [
            reduce.index,
            reduce.keys,
            reduce.status,
            formatWorkers({ ...reduce, backup: reduce.backup?.worker }),
            renderReducerInput(reduce),
            renderPairs(outputs[reduce.index]?.pairs ?? []),
          ],
        }))}
      />
    </TableView>
  )
}

export function formatTruncationNote(count: number): string {
  return count > MAX_JOB_TABLE_ROWS ? ` (first ${MAX_JOB_TABLE_ROWS} of ${formatWithSeparators(count)})` : ''
}

/** Formats a task's workers, such as "w5, after a failed attempt on w3, backup on w6". */
function formatWorkers({ worker, lost, backup }: Pick<MapTaskViewModel, 'worker' | 'lost' | 'backup'>): string {
  const parts = [
    worker,
    lost.length > 0 && `after a failed attempt on ${lost.join(', ')}`,
    backup && `backup on ${backup}`,
  ]
  return parts.filter(Boolean).join(', ')
}

function renderPartitions({ partitions = [] }: MapTaskViewModel): ReactNode {
  return partitions.map(({ pairs, records }, reducer) => (
    <Fragment key={reducer}>
      {reducer > 0 && '; '}reducer {reducer}: {records === 0 ? 'empty' : renderPairs(pairs)}
      {records > pairs.length && ' …'}
    </Fragment>
  ))
}

/** A list such as `("be", 2), ("it", 2)`. Clicking a pair follows its word. */
function renderPairs(pairs: readonly KeyValuePair[]): ReactNode {
  return pairs.map(([word, value], i) => (
    <Fragment key={i}>
      {i > 0 && ', '}
      <FollowWordButton word={word}>{formatKeyValuePair(word, value)}</FollowWordButton>
    </Fragment>
  ))
}

function renderReducerInput({ rows }: ReduceTaskViewModel): ReactNode {
  return listKeysReceivedByReducer(rows).map(([word, values], i) => (
    <Fragment key={i}>
      {i > 0 && '; '}
      <FollowWordButton word={word}>{`${formatQuotedKey(word)} → [${values.join(', ')}]`}</FollowWordButton>
    </Fragment>
  ))
}

/** An inline button that starts or stops following a word. */
function FollowWordButton({ word, children }: { word: string; children: ReactNode }) {
  const isFollowed = useView((view) => view.followedWord === word)
  const follow = useView((view) => view.followWord)
  return (
    <button
      type="button"
      className={styles.word}
      aria-pressed={isFollowed}
      onClick={(event) => {
        event.stopPropagation()
        follow(isFollowed ? undefined : word)
      }}
    >
      {children}
    </button>
  )
}
