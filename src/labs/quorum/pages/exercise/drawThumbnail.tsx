import { createArray } from '../../../../engine/text/collections.ts'
import {
  quorumExerciseUrlCodec,
  quorumSystemOfExercise,
} from '../../../../page-models/quorum/exercise/exerciseState.ts'

/** Draws one circle for each vote, with a write quorum from the left and a read quorum from the right. */
export function drawQuorumExerciseThumbnail(urlState: string) {
  const { totalVotes, w, r } = quorumSystemOfExercise(quorumExerciseUrlCodec.read(urlState))
  return (
    <svg viewBox={`-0.3 -1 ${totalVotes + 0.6} 2`} aria-hidden="true">
      <g opacity={0.35}>
        <rect y={-0.9} width={w} height={1.4} rx={0.3} fill="var(--key)" />
        <rect x={totalVotes - r} y={-0.5} width={r} height={1.4} rx={0.3} fill="var(--msg)" />
      </g>
      {createArray(totalVotes, (i) => (
        <circle key={i} cx={i + 0.5} r={0.3} fill="var(--paper)" stroke="var(--ink-2)" strokeWidth={0.05} />
      ))}
    </svg>
  )
}
