import { useCallback, useEffect, useMemo, useState } from 'react'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { formatFieldPath } from '../../scene/fieldNames.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useStepNumberFormatter } from '../../ui/hooks/useStepNumberFormatter.ts'
import { NarrationWithoutAriaLive } from '../../ui/narration/Narration.tsx'
import { useNotation } from '../../ui/narration/useNotation.ts'
import type { CausalChain, CausalChainEntry } from './causalChain.ts'
import { traceCauses, traceEffects } from './causalChain.ts'
import { useLabContentForWhyPanel } from './labExplanations.ts'
import { useCauseAnalyzer } from './useCauseAnalyzer.ts'
import styles from './WhyPanel.module.css'
import type { WhyPanelQuestion } from './whyStore.ts'
import { goToStepInCausalChain, openQuestionInWhyPanel, useWhyPanelStore } from './whyStore.ts'

const SLICE_ms = 25

/**
 * Collects the first `limit` links of a causal chain in short time slices, so that the page stays responsive. Stores
 * the links for the timeline to highlight.
 */
function useCausalChain(createChain: () => CausalChain, limit: number) {
  const [state, setState] = useState<'searching' | 'more' | 'whole'>('searching')
  useEffect(() => {
    const chain = createChain()[Symbol.iterator]()
    const links: CausalChainEntry[] = []
    let timer: ReturnType<typeof setTimeout> | undefined
    const search = () => {
      const until = performance.now() + SLICE_ms
      let now: typeof state = 'searching'
      while (now === 'searching' && performance.now() < until) {
        const next = chain.next()
        if (next.done) now = 'whole'
        else if (next.value && links.length === limit) now = 'more'
        else if (next.value) links.push(next.value)
      }
      useWhyPanelStore.setState({ links: [...links] })
      setState(now)
      if (now === 'searching') timer = setTimeout(search)
    }
    search()
    return () => {
      clearTimeout(timer)
      useWhyPanelStore.setState({ links: [] })
    }
  }, [createChain, limit])
  return { links: useWhyPanelStore((why) => why.links), state }
}

const PAGE_SIZE = 8

/** Lists the causes or effects of the step or value in question. */
export function CausalChainList({ opened, question }: { opened: LoadedRun; question: WhyPanelQuestion }) {
  const { recording, protocol, listing, cursor, length } = opened
  const { tab, value } = question
  const { write } = useNotation()
  const { wordTracing } = useLabContentForWhyPanel()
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
          {write(formatNodeName(value.node))} (step {formatStepNumber(recording, at)})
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

/**
 * Shows one step of a causal chain. Clicking its number moves to the step, and its "Why?" button shows the step's own
 * causes.
 */
function CausalLinkRow({ link, isShown, isAsked }: { link: CausalChainEntry; isShown: boolean; isAsked: boolean }) {
  const { step, kind, relation, sentence, lineResults, counterfactual } = link
  const number = useStepNumberFormatter()(step)
  const { write } = useNotation()
  return (
    <li data-link={kind}>
      <button
        type="button"
        className={styles.number}
        aria-label={`Show step ${number}`}
        title={`Show step ${number}`}
        aria-current={isShown ? 'step' : undefined}
        onClick={() => goToStepInCausalChain(step)}
      >
        {number}
      </button>
      <div className={styles.how}>
        <span>{write(relation ?? '') || 'The step that you asked about'}</span>
        {!isAsked && (
          <Button weight="quiet" aria-label={`Why? Step ${number}`} onClick={() => openQuestionInWhyPanel({ step })}>
            Why?
          </Button>
        )}
      </div>
      <div className={styles.told}>
        <NarrationWithoutAriaLive sentence={sentence} />
        {lineResults?.map(({ line, result }, i) => (
          <p key={i} className={styles.found} translate="no">
            <span>{line}</span> <b>{result}</b>
          </p>
        ))}
        {counterfactual && <p className={styles.otherwise}>{write(sentenceToText(counterfactual))}</p>}
      </div>
    </li>
  )
}
