import type { Frame } from '../../../../engine/record/frame.ts'
import type { ChordConfig } from '../../../../protocols/chord/config.ts'
import type { ChordState } from '../../../../protocols/chord/messages.ts'
import type { DisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import { layOutFingerStartMarker } from '../../layout/fingerStartMarker.ts'
import { LOOKUP_KEY_FONT_SIZE, layOutLookupKeyLabel } from '../../layout/lookupKeyLabel.ts'
import type { LookupHopShape } from '../../layout/lookupPathShapes.ts'
import { type KeyBesideNodeShape, layOutKeysBesideNodes } from '../../layout/replicaShapes.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import styles from './RingAnnotations.module.css'

interface RingOverlayProps {
  frame: Frame<ChordState>
  focus: DisplayedStepDetails
  marks: ChordRingShapes
  config: ChordConfig
  /** Whether keys are shown. */
  keys: boolean
  /**
   * Whether to mark the start, n + 2^i, of the finger in use. False if the finger intervals around the ring already
   * show the start.
   */
  hasFingerStart: boolean
}

/**
 * Draws annotations on the ring: the compared lookups, the start of a finger, and the stored keys beside their nodes.
 */
export function RingAnnotations({ frame, focus, marks, config, keys, hasFingerStart }: RingOverlayProps) {
  const { nodes, paths = [], scene } = marks
  const { layout } = scene
  const ids = nodes.map(({ id }) => id)
  const covered = new Set(marks.keys.filter((key) => key.covered).map(({ key }) => key))
  const copies = keys ? layOutKeysBesideNodes(frame, focus, layout, ids, config.replicas, covered) : []
  return (
    <g pointerEvents="none">
      <LookupPaths paths={paths} zoom={layout.zoom} />
      {hasFingerStart && <FingerStart frame={frame} marks={marks} />}
      {config.replicas === 1 && <LookupKeyLabel marks={marks} />}
      <Replicas copies={copies} zoom={layout.zoom} />
    </g>
  )
}

function LookupPaths({ paths, zoom }: { paths: readonly LookupHopShape[]; zoom: number }) {
  return (
    <g>
      {paths.map(({ name, side, routing, path }) => (
        <path
          key={name}
          className={`${styles.path} ${styles[routing]}`}
          strokeWidth={1.75 * zoom}
          d={path}
          markerEnd={`url(#${routing === 'finger' ? 'head-message' : 'head-finger'})`}
          data-path={name}
          data-side={side}
        />
      ))}
      {paths.map(({ name, number, numberAt, routing }) => (
        <g
          key={name}
          className={`${styles.number} ${styles[routing]}`}
          transform={`translate(${numberAt.x} ${numberAt.y})`}
        >
          <circle r={10 * zoom} strokeWidth={1.6 * zoom} />
          <text dy="0.36em" fontSize={13 * zoom}>
            {number}
          </text>
        </g>
      ))}
    </g>
  )
}

function FingerStart({ frame, marks }: { frame: Frame<ChordState>; marks: ChordRingShapes }) {
  const { layout } = marks.scene
  const marker = layOutFingerStartMarker(frame, layout, marks)
  if (marker === undefined) return null
  const { node, i, start, at, label } = marker
  return (
    <g className={styles.start} data-finger-start={start}>
      <circle cx={at.x} cy={at.y} r={5 * layout.zoom} strokeWidth={2.5 * layout.zoom} />
      {label && (
        <text x={label.at.x} y={label.at.y} dy="0.36em" textAnchor={label.anchor} fontSize={15 * layout.zoom}>
          {label.hasSum ? (
            <>
              {node} + 2
              <tspan dy="-0.45em" fontSize={13 * layout.zoom}>
                {i}
              </tspan>
              <tspan dy="0.34em"> = {start}</tspan>
            </>
          ) : (
            start
          )}
        </text>
      )}
    </g>
  )
}

function LookupKeyLabel({ marks }: { marks: ChordRingShapes }) {
  const label = layOutLookupKeyLabel(marks)
  if (label === undefined) return null
  return (
    <g className={styles.copy} data-lookup-key={label.key}>
      <text {...label.at} dy="0.36em" textAnchor="middle" fontSize={LOOKUP_KEY_FONT_SIZE * marks.scene.layout.zoom}>
        {label.key}
      </text>
    </g>
  )
}

const REPLICA_TONE = { plain: '', come: styles.come, gone: styles.gone } as const

function Replicas({ copies, zoom }: { copies: readonly KeyBesideNodeShape[]; zoom: number }) {
  const half = 5.5 * zoom
  return (
    <g>
      {copies.map(({ node, key, at, side, kind, tone }) => (
        <g
          key={`${node} ${key}`}
          className={`${styles.copy} ${kind === 'own' ? styles.own : styles.replica} ${REPLICA_TONE[tone]}`}
          transform={`translate(${at.x} ${at.y})`}
          data-copy={`${key} ${node}`}
          data-kind={kind}
          data-tone={tone}
        >
          <path d={`M0 ${-half}l${half} ${half}l${-half} ${half}l${-half} ${-half}z`} strokeWidth={1.6 * zoom} />
          <text
            x={(half + 3 * zoom) * (side === 'left' ? -1 : 1)}
            dy="0.36em"
            fontSize={13 * zoom}
            textAnchor={side === 'left' ? 'end' : 'start'}
          >
            {key}
          </text>
        </g>
      ))}
    </g>
  )
}
