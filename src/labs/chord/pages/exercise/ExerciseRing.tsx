import { useId } from 'react'
import type { ChordExerciseSolution } from '../../../../page-models/chord/ring-exercise/solveExercise.ts'
import { curveToSvgPath, formatSvgPoint, rectCenter } from '../../../../scene/graphics/geometry.ts'
import { TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import styles from './ExerciseRing.module.css'
import { layOutExerciseRing } from './exerciseRingLayout.ts'
import { formatChordQuestion } from './exerciseText.ts'

const ARROW_TONES = ['changed', 'old', 'hop'] as const

/** The exercise's ring with its nodes and keys, and with the lookup's hops or the fingers that change. */
export function ExerciseRing({ solution }: { solution: ChordExerciseSolution }) {
  const { halfWidth, halfHeight, nodeRadius, nodes, keys, ranges, movedRange, ticks, zeroLabelAt, arrows } =
    layOutExerciseRing(solution)
  const id = useId()
  return (
    <svg
      className={styles.ring}
      viewBox={`${-halfWidth} ${-halfHeight} ${2 * halfWidth} ${2 * halfHeight}`}
      role="img"
      aria-label={`The ring. ${formatChordQuestion(solution.exercise)}. The tables give the same information as text.`}
    >
      <defs>
        {ARROW_TONES.map((tone) => (
          <marker
            key={tone}
            id={`${id}-${tone}`}
            className={styles[tone]}
            viewBox="0 0 10 10"
            refX="8"
            refY="5"
            markerWidth="13"
            markerHeight="13"
            markerUnits="userSpaceOnUse"
            orient="auto"
          >
            <path d="M1 1 9 5 1 9z" fill="currentColor" />
          </marker>
        ))}
        <pattern id={`${id}-moved`} width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect width="5" height="5" fill="var(--chg-tint)" />
          <rect width="2.2" height="5" fill="var(--chg)" />
        </pattern>
      </defs>
      <g fill="none" strokeWidth="15">
        {ranges.map((range, i) => (
          <path key={range.id} d={range.path} stroke={i % 2 === 0 ? 'var(--band-b)' : 'var(--band-a)'} />
        ))}
        {movedRange && <path d={movedRange} stroke={`url(#${id}-moved)`} />}
      </g>
      <path d={ticks} stroke="var(--line-2)" />
      {zeroLabelAt && (
        <TextAtPoint at={zeroLabelAt} className={styles.zero}>
          0
        </TextAtPoint>
      )}
      {arrows.map(({ from, to, tone, curve }) => (
        <path
          key={`${from} ${to}`}
          className={`${styles.arrow} ${styles[tone]}`}
          d={curveToSvgPath(curve)}
          markerEnd={`url(#${id}-${tone})`}
        />
      ))}
      {arrows.map(
        ({ from, to, tone, text, label }) =>
          label && (
            <g key={`${from} ${to}`} className={`${styles.label} ${styles[tone]}`}>
              <rect {...label} rx="4" />
              <TextAtPoint at={rectCenter(label)}>{text}</TextAtPoint>
            </g>
          ),
      )}
      {nodes.map(({ id: node, at, tone }) => (
        <g key={node} className={`${styles.node} ${styles[tone]}`} transform={`translate(${formatSvgPoint(at)})`}>
          <circle r={nodeRadius + 3} className={styles.halo} />
          <circle r={nodeRadius} />
          <text dy="0.36em">{node}</text>
        </g>
      ))}
      {keys.map(({ id: key, at, labelAt, isMarked }) => (
        <g key={key} className={`${styles.key} ${isMarked ? styles.marked : ''}`}>
          <path d={`M${formatSvgPoint(at)}m0 -7l7 7-7 7-7-7z`} />
          <TextAtPoint at={labelAt}>{key}</TextAtPoint>
        </g>
      ))}
    </svg>
  )
}
