import { useCallback, useMemo, useState } from 'react'
import { formatFieldPath } from '../../scene/fieldNames.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { CausalLinkRow } from './CausalLinkRow.tsx'
import { traceCauses, traceEffects } from './causalChain.ts'
import { useLabExplanations } from './labExplanations.ts'
import { useCausalChain } from './useCausalChain.ts'
import { useCauseAnalyzer } from './useCauseAnalyzer.ts'
import styles from './WhyPanel.module.css'
import type { WhyQuestion } from './whyStore.ts'

const PAGE_SIZE = 8

/** Lists the causes or effects of the step or value in question. */
export function CausalChainList({ opened, question }: { opened: OpenRun; question: WhyQuestion }) {
  const { recording, protocol, listing, cursor, length } = opened
  const { tab, value } = question
  const { wordTracing } = useLabExplanations()
  const word = tab === 'causes' && wordTracing ? question.word : undefined
  const horizon = opened.frame.revealsFuture ? undefined : cursor
  const causes = useCauseAnalyzer(opened)
  const at = Math.min(question.step, horizon ?? length)
  const step = useMemo(
    () => (value ? causes.lastWrite(value.node, value.path, at) : recording.step(at)),
    [value, causes, recording, at],
  )
  const wordTrace = useMemo(
    () => (word === undefined ? undefined : wordTracing?.traceWord(opened, word, horizon ?? length)),
    [word, wordTracing, opened, horizon, length],
  )
  const createChain = useCallback(() => {
    const run = { causes, recording, names: protocol, fieldLabels: protocol.display?.fieldLabels, listing, horizon }
    return wordTrace ?? (step ? (tab === 'causes' ? traceCauses : traceEffects)(run, step) : [])
  }, [wordTrace, step, tab, causes, recording, protocol, listing, horizon])
  const [limit, setLimit] = useState(PAGE_SIZE)
  const { links, state } = useCausalChain(createChain, limit)
  const endNote = () => {
    if (wordTrace) return wordTrace.length === 0 ? 'No step has processed this word yet.' : ''
    if (step === undefined)
      return value
        ? 'This value has not changed since the start of the run.'
        : 'Nothing has happened yet. Step forward first.'
    if (tab === 'causes')
      return 'This is where the chain of causes begins. Click “Why?” beside a step to see what caused that step.'
    return horizon === undefined
      ? 'This step has no further effects in this run.'
      : 'Later steps are hidden while you predict.'
  }
  return (
    <>
      {value && (
        <h3>
          Causes of the value of “{formatFieldPath(value.path, protocol.display?.fieldLabels)}” at{' '}
          {formatNodeName(value.node)} (step {formatStepNumber(recording, at)})
        </h3>
      )}
      {wordTrace && <h3>Steps that processed “{word}”, latest first</h3>}
      <ol className={styles.links}>
        {links.map((link, i) => (
          <CausalLinkRow
            key={i}
            link={link}
            isShown={link.step === cursor}
            isAsked={i === 0 && tab === 'causes' && !wordTrace}
          />
        ))}
      </ol>
      {state === 'more' && (
        <Button onClick={() => setLimit(limit + PAGE_SIZE)}>
          {tab === 'causes' ? 'Show earlier causes' : 'Show later effects'}
        </Button>
      )}
      <p className={styles.note} aria-live="polite">
        {state === 'searching' && `Searching… ${links.length} found so far. Press Esc to stop.`}
        {state === 'whole' && endNote()}
      </p>
    </>
  )
}
