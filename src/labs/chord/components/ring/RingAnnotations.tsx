import type { ChordConfig } from '../../../../protocols/chord/config.ts'
import type { DisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import { CircleAtPoint, TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import { layOutFingerStartMarker } from '../../layout/fingerStartMarker.ts'
import { LOOKUP_KEY_FONT_SIZE, layOutLookupKeyLabel } from '../../layout/lookupKeyLabel.ts'
import type { NumberedLookupHopArrow } from '../../layout/lookupPathShapes.ts'
import { layOutKeysBesideNodes, type StoredKeyShape } from '../../layout/replicaShapes.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { ChordFrame } from '../../typedRun.ts'
import styles from './RingAnnotations.module.css'

interface RingOverlayProps {
  frame: ChordFrame
  focus: DisplayedStepDetails
  marks: ChordRingShapes
  config: ChordConfig
  /** Whether the "Keys" toggle is on. */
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

function LookupPaths({ paths, zoom }: { paths: readonly NumberedLookupHopArrow[]; zoom: number }) {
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

function FingerStart({ frame, marks }: { frame: ChordFrame; marks: ChordRingShapes }) {
  const { layout } = marks.scene
  const { zoom } = layout
  const marker = layOutFingerStartMarker(frame, layout, marks)
  if (marker === undefined) return null
  const { node, i, start, at, label } = marker
  return (
    <g className={styles.start} data-finger-start={start}>
      <CircleAtPoint at={at} r={5 * zoom} strokeWidth={2.5 * zoom} />
      {label && (
        <TextAtPoint at={label.at} textAnchor={label.anchor} fontSize={15 * zoom}>
          {label.hasSum ? (
            <>
              {node} + 2
              <tspan dy="-0.45em" fontSize={13 * zoom}>
                {i}
              </tspan>
              <tspan dy="0.34em"> = {start}</tspan>
            </>
          ) : (
            start
          )}
        </TextAtPoint>
      )}
    </g>
  )
}

function LookupKeyLabel({ marks }: { marks: ChordRingShapes }) {
  const label = layOutLookupKeyLabel(marks)
  if (label === undefined) return null
  return (
    <g className={styles.copy} data-lookup-key={label.key}>
      <TextAtPoint at={label.at} textAnchor="middle" fontSize={LOOKUP_KEY_FONT_SIZE * marks.scene.layout.zoom}>
        {label.key}
      </TextAtPoint>
    </g>
  )
}

function Replicas({ copies, zoom }: { copies: readonly StoredKeyShape[]; zoom: number }) {
  const half = 5.5 * zoom
  return (
    <g>
      {copies.map(({ node, key, at, side, kind, tone }) => (
        <g
          key={`${node} ${key}`}
          className={`${styles.copy} ${kind === 'own' ? styles.own : styles.replica} ${styles[tone] ?? ''}`}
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
