import type { CSSProperties } from 'react'
import { createArray, findById } from '../../../../engine/text/collections.ts'
import type { LiveQuorumFigureState } from '../../../../page-models/live/systems/LiveQuorum.ts'
import {
  LIVE_QUORUM_TIMEOUT_ms,
  LIVE_QUORUM_WORKLOAD,
  liveQuorumTopic,
} from '../../../../page-models/live/topics/quorum.ts'
import { mapRecordValues } from '../../../../protocols/collections.ts'
import { clamp, curveBetweenColumns, curveToSvgPath } from '../../../../scene/graphics/geometry.ts'
import { type ElementSize, useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import type { LabPageProps } from '../../../lab.ts'
import { LiveNodeButton } from '../../../live/LiveNodes.tsx'
import { type LiveFigureProps, LivePage } from '../../../live/LivePage.tsx'
import { LiveTrips } from '../../../live/LiveTrips.tsx'
import { FRESH_READ_ASSUMPTIONS, MINORITY_WRITE_RISK } from '../../model/stalenessText.ts'
import styles from './LiveQuorumPage.module.css'

type Props = LiveFigureProps<LiveQuorumFigureState>

const CONCLUSION =
  'You met all goals. Writes are fast, and no read is stale. The cost: a small W needs a large R, so reads are slower, and they tolerate only N − R crashes.'

const EXPLANATION = `This page requires only W + R > N, which prevents stale reads ${FRESH_READ_ASSUMPTIONS}. The problem on quorum sizes also requires W > N/2 by default: with W ≤ N/2, ${MINORITY_WRITE_RISK}.`

export function LiveQuorumPage(props: LabPageProps) {
  return (
    <LivePage
      {...props}
      topic={liveQuorumTopic}
      conclusion={CONCLUSION}
      explanation={EXPLANATION}
      Figure={Replicas}
      Legend={OverlapRule}
    />
  )
}

function OverlapRule({ snapshot }: Props) {
  const { n = 0, w = 0, r = 0 } = snapshot.settings
  const sign = w + r > n ? '>' : '≤'
  const up = snapshot.nodes.filter(({ condition }) => condition !== 'down').length
  const blocked = [w > up && 'write', r > up && 'read'].filter(Boolean).join(' or ')
  return (
    <p className={styles.rule}>
      <b>W + R {sign} N</b> {w} + {r} {sign} {n}
      <br />
      {blocked ? (
        <strong>
          No {blocked} can succeed: a quorum needs more replicas than the {up} that {up === 1 ? 'is' : 'are'} up.
        </strong>
      ) : w + r > n ? (
        'The quorums overlap.'
      ) : (
        'A read can miss a write.'
      )}
      <span>A request fails after {LIVE_QUORUM_TIMEOUT_ms} ms. A red dot is a lost message.</span>
    </p>
  )
}

const NAME_HEIGHT = 20

/** The writers are on the left, the replicas in a column, and the readers on the right. */
function layOutReplicas({ width, height }: ElementSize, count: number) {
  const spacing = Math.min(height / count, 150)
  const radius = clamp((spacing - NAME_HEIGHT - 8) / 2, 11, height / 17)
  const clientWidth = clamp(width / 6.5, 76, 120)
  const reach = Math.max(radius, 26) + 4
  const replicas = createArray(count, (i) => {
    const offset = i - (count - 1) / 2
    const [x, y] = [width / 2, (height - NAME_HEIGHT) / 2 + offset * spacing]
    const clientY = (height - NAME_HEIGHT) / 2 + offset * 8
    const write = curveBetweenColumns({ x: clientWidth, y: clientY }, { x: x - reach, y })
    return { x, y, write, read: curveBetweenColumns({ x: x + reach, y }, { x: width - clientWidth, y: clientY }) }
  })
  const sizes = { '--radius': radius, '--client-width': clientWidth, '--middle': (height - NAME_HEIGHT) / 2 }
  return { replicas, style: mapRecordValues(sizes, (px) => `${px}px`) }
}

function Replicas({ snapshot: { nodes, figure, trips }, incidentLabel }: Props) {
  const [box, size = { width: 0, height: 0 }] = useMeasuredSize()
  const layout = layOutReplicas(size, nodes.length)
  const replicas = layout.replicas.flatMap((place, i) => (nodes[i] ? { ...nodes[i], ...place } : []))
  return (
    <div ref={box} className={styles.figure} style={layout.style as CSSProperties}>
      <svg {...size} aria-hidden="true">
        {replicas.map(({ id, condition, write, read }) => (
          <path key={id} d={curveToSvgPath(write) + curveToSvgPath(read)} data-link={condition} />
        ))}
      </svg>
      <LiveTrips
        trips={trips}
        curveOf={({ from, to }) => findById(replicas, to)?.write ?? findById(replicas, from)?.read}
      />
      <p className={styles.writers}>
        <b>Writers</b>
        <span>
          <i />
          {LIVE_QUORUM_WORKLOAD.writes}/s
        </span>
      </p>
      <p className={styles.readers}>
        <b>Readers</b>
        <span>
          <i />
          {LIVE_QUORUM_WORKLOAD.reads}/s
        </span>
      </p>
      <div className={styles.incident}>{incidentLabel}</div>
      {replicas.map(({ id, condition, x, y }) => (
        <div key={id}>
          <LiveNodeButton
            {...{ id, condition, x, y }}
            className={styles.replica}
            text={condition === 'down' ? '✕' : figure.versions[id] ? `v${figure.versions[id]}` : 'empty'}
          />
          <span className={styles.name} style={{ left: x, top: y }} data-name={condition} aria-hidden="true">
            <b translate="no">{id}</b> {condition !== 'up' && condition}
          </span>
        </div>
      ))}
    </div>
  )
}
