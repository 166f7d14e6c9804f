import { useCallback, useMemo, useState } from 'react'
import { CauseAnalyzer } from '../../engine/causes/causes.ts'
import { formatFieldPath } from '../../scene/fieldNames.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { traceCauses, traceEffects } from '../../scene/why/story.ts'
import type { OpenRun } from '../../store/opened.ts'
import type { WhyQuestion } from '../../store/why.ts'
import { Button } from '../Button.tsx'
import { useExplaining } from './explaining.ts'
import { LinkRow } from './LinkRow.tsx'
import { useStory } from './useStory.ts'
import styles from './Why.module.css'

const AT_A_TIME = 8

/** Lists the causes or effects of the step or value in question. */
export function Answer({ opened, question }: { opened: OpenRun; question: WhyQuestion }) {
  const { recording, protocol, listing, cursor, length } = opened
  const { scenario } = opened.tree.branch(opened.branch)
  const { tab, value } = question
  const { wordTracing } = useExplaining()
  const word = tab === 'causes' && wordTracing ? question.word : undefined
  const horizon = opened.frame.revealsFuture ? undefined : cursor
  const causes = useMemo(
    () => new CauseAnalyzer(recording, protocol.behavior(scenario)),
    [recording, protocol, scenario],
  )
  const at = Math.min(question.step, horizon ?? length)
  const step = useMemo(
    () => (value ? causes.lastWrite(value.node, value.path, at) : recording.step(at)),
    [value, causes, recording, at],
  )
  const way = useMemo(
    () => (word === undefined ? undefined : wordTracing?.traceWord(opened, word, horizon ?? length)),
    [word, wordTracing, opened, horizon, length],
  )
  const tell = useCallback(() => {
    const run = { causes, recording, names: protocol, fieldLabels: protocol.fieldLabels, listing, horizon }
    return way ?? (step ? (tab === 'causes' ? traceCauses : traceEffects)(run, step) : [])
  }, [way, step, tab, causes, recording, protocol, listing, horizon])
  const [most, setMost] = useState(AT_A_TIME)
  const { links, state } = useStory(tell, most)
  const end = () => {
    if (way) return way.length === 0 ? 'No step has processed this word yet.' : ''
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
          Causes of the value of “{formatFieldPath(value.path, protocol.fieldLabels)}” at {formatNodeName(value.node)}{' '}
          (step {formatStepNumber(recording, at)})
        </h3>
      )}
      {way && <h3>Steps that processed “{word}”, latest first</h3>}
      <ol className={styles.links}>
        {links.map((link, i) => (
          <LinkRow key={i} link={link} isShown={link.step === cursor} isAsked={i === 0 && tab === 'causes' && !way} />
        ))}
      </ol>
      {state === 'more' && (
        <Button onClick={() => setMost(most + AT_A_TIME)}>
          {tab === 'causes' ? 'Show earlier causes' : 'Show later effects'}
        </Button>
      )}
      <p className={styles.note} aria-live="polite">
        {state === 'searching' && `Searching… ${links.length} found so far. Press Esc to stop.`}
        {state === 'whole' && end()}
      </p>
    </>
  )
}
