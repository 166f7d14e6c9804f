import { ArrowRight } from 'lucide-react'
import { memo } from 'react'
import { getDhtDisplayName } from '../../../../experiments/overlays/dhtAdapters.ts'
import { DHT_DESCRIPTIONS } from '../../../../page-models/overlays/compare/dhtDescriptions.ts'
import type { MeanDhtLookupCosts } from '../../../../page-models/overlays/compare/dhtNetworks.ts'
import type { DhtLookupRun } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { getDhtLookupMetrics } from '../../../../page-models/overlays/compare/lookupMetrics.ts'
import { useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import { InvariantStatusIcon } from '../../../../ui/invariants/InvariantStatusIcon.tsx'
import { ValueDiff } from '../../../../ui/panes/ValueDiff.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import styles from './DhtComparisonColumn.module.css'
import { DhtDiagram } from './DhtDiagram.tsx'
import { describeDhtLookupStep } from './model/narration.ts'

interface DhtComparisonColumnProps {
  lookup: DhtLookupRun
  step: number
  fail: number
  means: MeanDhtLookupCosts | undefined
}

/** The column of one DHT: its diagram, the remaining distance to the key, and the cost of the lookup. */
export const DhtComparisonColumn = memo(function Column({ lookup, step, fail, means }: DhtComparisonColumnProps) {
  const [frame, size] = useMeasuredSize()
  const title = getDhtDisplayName(lookup.name)
  const { keyText, introduction, lessonPath, measure, distance } = DHT_DESCRIPTIONS[lookup.name]
  const [before, after] = [distance(lookup, Math.max(0, step - 1)), distance(lookup, step)]
  return (
    <section className={styles.column} aria-label={title} data-overlay={lookup.name} data-key-object>
      <header>
        <h2>
          <a href={`#${lessonPath}`} title={`Open the lesson on routing in ${title}`}>
            {title}
            <ArrowRight size={16} data-aside />
          </a>
        </h2>
        <code>
          <span className="visually-hidden">key </span>
          {keyText(lookup.key, lookup.workload)}
        </code>
      </header>
      <p className={styles.introduction} data-aside>
        {introduction}
      </p>
      <div className={styles.diagram} ref={frame}>
        {size && (
          <svg {...size} role="img" aria-label={`${title}: ${describeDhtLookupStep(lookup, step)}`}>
            <DhtDiagram lookup={lookup} step={step} size={size} />
          </svg>
        )}
      </div>
      <p className={styles.action} data-aside={step < lookup.end || undefined}>
        {step >= lookup.end && <InvariantStatusIcon state={lookup.isCorrect ? 'holds' : 'violated'} />}
        {describeDhtLookupStep(lookup, step)}
      </p>
      <p className={styles.measure} data-aside={step >= lookup.end || undefined}>
        {measure} {before === after ? <b>{after}</b> : <ValueDiff before={before} after={after} />}
      </p>
      <Table className={styles.counts} isCompact alignRight="values" titles={['', 'this run', 'mean']}>
        {getDhtLookupMetrics(lookup, means).map(({ id, label, own, mean }) => (
          <tr key={id} data-count={id} data-aside={(fail > 0 && ['messages', 'entries'].includes(id)) || undefined}>
            <th scope="row">{label}</th>
            <td>
              <b>{own}</b>
            </td>
            <td>{mean}</td>
          </tr>
        ))}
      </Table>
    </section>
  )
})
