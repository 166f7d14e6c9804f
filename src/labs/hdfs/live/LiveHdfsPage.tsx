import { groups } from 'd3-array'
import type { CSSProperties } from 'react'
import type { LiveHdfsBlock, LiveHdfsFigureState } from '../../../page-models/live/systems/LiveHdfs.ts'
import { liveHdfsTopic } from '../../../page-models/live/topics/hdfs.ts'
import type { LabPageProps } from '../../lab.ts'
import { LiveLegend } from '../../live/LiveControls.tsx'
import { LiveNodeRows } from '../../live/LiveNodes.tsx'
import { type LiveFigureProps, LivePage } from '../../live/LivePage.tsx'
import styles from './LiveHdfsPage.module.css'

type Props = LiveFigureProps<LiveHdfsFigureState>

const CONCLUSION =
  'You met all goals. The timeout outlasts a restart, so few copies are wasted. The other replicas keep a block safe while the namenode waits.'

export function LiveHdfsPage(props: LabPageProps) {
  return (
    <LivePage
      {...props}
      title="Live cluster"
      topic={liveHdfsTopic}
      conclusion={CONCLUSION}
      hasOwnFailures
      Figure={Datanodes}
      Legend={Replicas}
    />
  )
}

function Replicas() {
  return (
    <LiveLegend
      items={[
        [styles.replica, 'Replica of a block'],
        [styles.single, 'Last replica of a block'],
        [styles.incoming, 'Copy in progress'],
        [styles.lost, 'A lost block was here'],
        [styles.failedDisk, 'Failed: disk destroyed'],
        [styles.restartingDisk, 'Restart: disk intact'],
      ]}
    />
  )
}

function markOf({ holders, receivers, lostOn }: LiveHdfsBlock, datanode: string): string | undefined {
  if (lostOn.includes(datanode)) return styles.lost
  if (holders.includes(datanode)) return holders.length === 1 ? styles.single : styles.replica
  return receivers.includes(datanode) ? styles.incoming : undefined
}

function Datanodes({ snapshot: { nodes, figure } }: Props) {
  const { blocks, restarting, datanodes } = figure
  const racks = groups(datanodes, ({ rack }) => rack)
  const unreadable = blocks.filter(
    ({ holders }) => holders.length > 0 && holders.every((holder) => restarting.includes(holder)),
  ).length
  const lost = blocks.filter(({ isLost }) => isLost).length
  const problems = [
    ...(lost > 0 ? [`${lost} lost`] : []),
    ...(unreadable > 0 ? [`${unreadable} unreadable for now`] : []),
  ]
  const header = (
    <p>
      <b>{blocks.length} blocks</b>
      {problems.length > 0 ? `: ${problems.join(', ')}` : ', one in each column'}
    </p>
  )
  const footer = (
    <div className={styles.axis}>
      <span>Block 1</span>
      <span>Block {blocks.length}</span>
    </div>
  )
  return (
    <LiveNodeRows
      nodes={nodes}
      header={header}
      footer={footer}
      style={{ '--columns': blocks.length } as CSSProperties}
      statusOf={({ id, condition }) =>
        condition !== 'down' ? undefined : restarting.includes(id) ? 'restart' : 'failed'
      }
    >
      {({ id, condition }) => (
        <div className={styles.disk} data-disk={restarting.includes(id) ? 'restart' : condition}>
          {racks.map(
            ([rack, [first]]) =>
              first?.name === id && (
                <b key={rack} className={styles.rack}>
                  Rack {rack}
                </b>
              ),
          )}
          {blocks.map((block, i) => {
            const mark = markOf(block, id)
            return mark && <i key={i} className={mark} style={{ gridColumn: i + 1 }} />
          })}
        </div>
      )}
    </LiveNodeRows>
  )
}
