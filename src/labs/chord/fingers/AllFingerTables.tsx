import { Fragment, type ReactElement, type ReactNode } from 'react'
import { createArray } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { NodeChip, type NodeChipStyle } from '../../../ui/narration/NodeChip.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import styles from './AllFingerTables.module.css'
import type { FingerOfRun } from './allFingers.ts'

type Finger = Omit<FingerOfRun, 'isStale'> & { readonly isStale?: boolean }

export interface FingerTableRow {
  readonly id: DhtId
  readonly tone: NodeChipStyle
  /** Empty for a crashed node. */
  readonly fingers: readonly Finger[]
  /** The index of the finger that a lookup follows. */
  readonly followed: number | undefined
  readonly isShaded?: boolean
  /** The content of the last column. */
  readonly keys?: ReactNode
}

interface AllFingerTablesProps {
  readonly rows: readonly FingerTableRow[]
  readonly bits: number
  readonly firstFinger: number
  readonly formatNode: (id: DhtId) => string
  /**
   * `starts` gives each finger a column for its start. The others have the finger's offset in the heading instead, and
   * `narrow` abbreviates that heading.
   */
  readonly columns: 'starts' | 'offsets' | 'narrow'
  /** The title of a last column, which lists each node's keys. */
  readonly keysTitle?: string
  /** Whether a row's node represents the node of a figure, which the user can select. */
  readonly hasSelectableNodes?: boolean
}

/** A larger offset is written as a power of two. */
const MAX_EXPONENT_IN_DIGITS = 10

/** The finger tables of all nodes, one node to a row. A problem's solution and the stage both show this table. */
export function AllFingerTables(props: AllFingerTablesProps): ReactElement {
  const { rows, bits, formatNode, columns, keysTitle, hasSelectableNodes } = props
  const hasStarts = columns === 'starts'
  return (
    <Table
      className={`${styles.tables} ${hasStarts ? styles.withStarts : styles.withOffsets}`}
      data-key-object
      data-columns={columns}
      head={hasStarts ? <HeadWithStarts {...props} /> : <HeadWithOffsets {...props} />}
    >
      {rows.map(({ id, tone, fingers, followed, isShaded, keys }) => {
        const isInvolved = tone === 'joining' || followed !== undefined || fingers.some(({ old }) => old !== undefined)
        return (
          <tr
            key={id}
            className={isShaded ? styles.shaded : tone === 'joining' && hasStarts ? styles.joining : undefined}
            data-table-of={id}
            data-detail={isInvolved || !hasStarts ? undefined : 'row'}
          >
            <th scope="row" className={styles.node} data-node={hasSelectableNodes ? id : undefined}>
              <NodeChip address={id} label={formatNode(id)} tone={tone} />
            </th>
            {fingers.length === 0 && (
              <td colSpan={bits} className={styles.start}>
                crashed
              </td>
            )}
            {fingers.map((finger, i) => (
              <Fragment key={i}>
                {hasStarts && (
                  <td className={`${styles.first} ${styles.start}`}>
                    <span data-detail="column">{finger.start}</span>
                  </td>
                )}
                <td className={styles.entry} title={hasStarts ? undefined : `Start ${finger.start}`}>
                  <FingerEntry finger={finger} isFollowed={i === followed} formatNode={formatNode} />
                </td>
              </Fragment>
            ))}
            {keysTitle && (
              <td className={styles.first} data-detail="column">
                {keys}
              </td>
            )}
          </tr>
        )
      })}
    </Table>
  )
}

function HeadWithStarts({ bits, firstFinger, keysTitle }: AllFingerTablesProps) {
  const numbers = createArray(bits, (i) => i + firstFinger)
  return (
    <>
      <tr>
        <th scope="col" rowSpan={2} className={styles.node}>
          Node
        </th>
        {numbers.map((number) => (
          <th key={number} scope="colgroup" colSpan={2} className={styles.first}>
            Finger {number}
          </th>
        ))}
        {keysTitle && (
          <th scope="col" rowSpan={2} className={styles.first} data-detail="column">
            {keysTitle}
          </th>
        )}
      </tr>
      <tr className={styles.subheadings} data-detail="column">
        {numbers.map((number) => (
          <Fragment key={number}>
            <th scope="col" className={styles.first}>
              start
            </th>
            <th scope="col">node</th>
          </Fragment>
        ))}
      </tr>
    </>
  )
}

function HeadWithOffsets({ bits, firstFinger, columns }: AllFingerTablesProps) {
  const isNarrow = columns === 'narrow'
  return (
    <tr>
      <th scope="col" className={styles.node}>
        {isNarrow && <div aria-hidden="true">Finger</div>}
        <div>Node</div>
      </th>
      {createArray(bits, (i) => (
        <th key={i} scope="col" style={{ width: `${100 / bits}%` }}>
          <div>
            <span className={isNarrow ? 'visually-hidden' : undefined}>Finger </span>
            {i + firstFinger}
          </div>
          <div className={styles.offset} translate="no">
            {isNarrow ? 'n+' : 'n + '}
            {i > MAX_EXPONENT_IN_DIGITS ? (
              <>
                2<sup>{i}</sup>
              </>
            ) : (
              2 ** i
            )}
          </div>
        </th>
      ))}
    </tr>
  )
}

interface FingerEntryProps extends Pick<AllFingerTablesProps, 'formatNode'> {
  readonly finger: Omit<Finger, 'start'>
  readonly isFollowed?: boolean
}

export function FingerEntry({ finger: { node, old, isChanging, isStale }, isFollowed, formatNode }: FingerEntryProps) {
  if (node === undefined)
    return (
      <span className={styles.empty}>
        <span aria-hidden="true">–</span>
        <span className="visually-hidden">empty</span>
      </span>
    )
  const isChanged = old !== undefined && !isFollowed
  if (!isChanged && !isFollowed && !isStale) return <>{formatNode(node)}</>
  const classes = [styles.marked, isChanged && styles.changed, isFollowed && styles.followed, isStale && styles.stale]
  return (
    <span
      className={classes.filter(Boolean).join(' ')}
      data-changed-finger={isChanged || undefined}
      data-followed-finger={isFollowed || undefined}
      data-stale-finger={isStale || undefined}
    >
      {isChanged && old !== null && (
        <>
          <s data-value-is={isChanging ? 'old' : undefined}>{formatNode(old)}</s> <span aria-hidden="true">→</span>
        </>
      )}
      {isChanged && <span className="visually-hidden">{old === null ? 'is set to' : 'changes to'}</span>}
      {isChanged && old !== null && ' '}
      <b data-value-is={isChanged && isChanging ? 'new' : undefined}>{formatNode(node)}</b>
      {isStale && <span className="visually-hidden">, stale</span>}
      {isFollowed && <span className="visually-hidden">, followed by the lookup</span>}
    </span>
  )
}
