import type { ReactNode } from 'react'
import { formatOrdinal } from '../../../engine/text/plural.ts'
import type { QuorumSizesAndLostDisks } from '../../../experiments/quorum/quorumPair.ts'
import { formatWholePercent } from '../model/stalenessText.ts'
import { describeWritesDuringPartition, formatCountOfQuorumsThatMissWrite } from './sliderText.ts'
import {
  AwaitedReplyPictogram,
  PartitionPictogram,
  ReadQuorumsPictogram,
  ToleratedFailuresPictogram,
} from './TradeoffPictograms.tsx'
import styles from './TradeoffQuestions.module.css'
import { computeQuorumTradeoffs } from './tradeoffs.ts'

/** Four questions about the tradeoffs of N, W and R. They keep their positions while a slider moves. */
export function QuorumTradeoffQuestions({ system }: { system: QuorumSizesAndLostDisks }) {
  const { n, w, r } = system
  const tradeoffs = computeQuorumTradeoffs(system)
  const { staleChance, toleratedFailures, awaitedReply, askedReplicas, canBothSidesWrite } = tradeoffs
  const operations = [
    { kind: 'write', letter: 'W', pictogram: { n, size: w, tone: 'key' } },
    { kind: 'read', letter: 'R', pictogram: { n, size: r, tone: 'message' } },
  ] as const
  return (
    <div className={styles.questions}>
      <Question id="stale" text="Can a read be stale?">
        <Answer value={staleChance > 0 ? 'Yes' : 'No'} isRisk={staleChance > 0}>
          {formatWholePercent(staleChance)} of random reads
        </Answer>
        <ReadQuorumsPictogram system={system} tradeoffs={tradeoffs} />
        <p className={styles.reason} data-aside>
          {formatCountOfQuorumsThatMissWrite(tradeoffs.readQuorums)}
        </p>
      </Question>
      <Question id="failures" text="How many replicas may be down?">
        {operations.map(({ kind, letter, pictogram }) => (
          <div key={kind}>
            <Answer value={String(toleratedFailures[kind])}>
              for {kind}s <span data-aside>(N − {letter})</span>
            </Answer>
            <ToleratedFailuresPictogram {...pictogram} />
          </div>
        ))}
      </Question>
      <Question id="wait" text="Which reply must the client wait for?">
        {operations.map(({ kind, pictogram }) => (
          <div key={kind}>
            <Answer value={formatOrdinal(awaitedReply[kind])}>
              of {askedReplicas[kind]} for a {kind}
            </Answer>
            <AwaitedReplyPictogram {...pictogram} n={askedReplicas[kind]} />
          </div>
        ))}
        <p className={styles.reason} data-aside>
          Here, a write goes to N replicas, and a read to only R.
        </p>
      </Question>
      <Question id="partition" text="Can both sides of a partition accept writes?">
        <div className={styles.twoLines}>
          <Answer value={canBothSidesWrite ? 'Yes' : 'No'} isRisk={canBothSidesWrite}>
            {describeWritesDuringPartition(n, canBothSidesWrite)}
          </Answer>
          <p className={styles.reason} data-aside>
            W &gt; N/2 is {canBothSidesWrite ? `false: ${w} ≤` : `true: ${w} >`} {n / 2}
          </p>
        </div>
        <PartitionPictogram n={n} w={w} />
      </Question>
    </div>
  )
}

function Question({ id, text, children }: { id: string; text: string; children: ReactNode }) {
  return (
    <section className={styles.question} data-tradeoff={id}>
      <h2>{text}</h2>
      {children}
    </section>
  )
}

function Answer({ value, isRisk = false, children }: { value: string; isRisk?: boolean; children: ReactNode }) {
  return (
    <p className={styles.answer}>
      {/* The key restarts the fade when the value changes. */}
      <b key={value} className={isRisk ? styles.risk : undefined}>
        {value}
      </b>{' '}
      {children}
    </p>
  )
}
