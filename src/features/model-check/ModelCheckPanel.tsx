import { Play } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { defaultModelCheckSettings } from '../../engine/checker/createQuery.ts'
import type { Property } from '../../engine/checker/property.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { findByName } from '../../engine/text/collections.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { useLoadedRun, useSession } from '../../store/session/session.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { NumberStepper } from '../../ui/controls/NumberStepper.tsx'
import { useStepNumberFormatter } from '../../ui/hooks/useStepNumberFormatter.ts'
import { NarrationWithoutAriaLive } from '../../ui/narration/Narration.tsx'
import { useNodeChipStyle } from '../../ui/narration/useNodeChipStyle.ts'
import type { ModelCheckProgress, NarratedCounterexample } from './counterexampleSearch.ts'
import styles from './ModelCheckPanel.module.css'
import {
  type FaultBudget,
  getCounterexampleFromReport,
  isShowingCounterexample,
  useModelCheckStore,
} from './modelCheckStore.ts'
import { formatModelCheckAnswer, formatModelCheckProgress } from './resultText.ts'

interface FaultControl {
  readonly key: keyof FaultBudget
  readonly label: string
  readonly title: string
}

/** One control for each kind of fault that the model checker can inject. */
const FAULT_CONTROLS: readonly FaultControl[] = [
  { key: 'losses', label: 'Lost messages', title: 'Maximum number of messages that the model checker may drop' },
  {
    key: 'duplicates',
    label: 'Duplicates',
    title: 'Maximum number of messages that the model checker may deliver twice',
  },
  { key: 'crashes', label: 'Crashes', title: 'Maximum number of nodes that the model checker may crash' },
  {
    key: 'timeouts',
    label: 'Early timeouts',
    title: 'Maximum number of timers that may fire early, for example while a slow reply is still in flight',
  },
  {
    key: 'rounds',
    label: 'Periodic timer events',
    title: 'Maximum number of times that the model checker may fire a periodic timer, such as a heartbeat timer',
  },
  { key: 'repeats', label: 'Runs of a command', title: 'Maximum number of times that each command may run at a node' },
]

/**
 * The texts for the "Early timeouts" control when the search lets timers fire at any time. The control then limits all
 * timeouts, not only early ones.
 */
const ALL_TIMEOUTS_TEXT = {
  label: 'Timeouts',
  title: 'Maximum number of timers that may fire in one run. They may fire at any time.',
}

/** Shows the answer to "Can this break?": a counterexample, or the assumptions under which there is none. */
export function ModelCheckPanel() {
  const numberOf = useStepNumberFormatter()
  const { target, report, faultBudget, setFaultBudget, startCheck, stop, continueSearch } = useModelCheckStore()
  const opened = useLoadedRun()
  const property = opened && findByName(propertySuiteOf(opened.protocol, opened.scenario).properties, target?.property)
  if (opened === undefined || target === undefined || property === undefined) return null
  const found = report?.kind === 'failed' ? undefined : report?.found
  const counterexample = getCounterexampleFromReport(report)
  const isWorking = report === undefined || report.kind === 'working'
  const canContinue = found?.outcome === 'unfinished' || found?.limit === 'states' || found?.limit === 'depth'
  const { settles, isFullyAsynchronous } = defaultModelCheckSettings(opened.protocol, opened.scenario, property.name)
  const isOffered = ({ key }: FaultControl) => {
    if (key === 'repeats') return faultBudget.repeats !== undefined
    if (key === 'crashes') return !opened.protocol.script?.hasMachines
    // Always show a control whose limit is not 0. Hide the others if the search runs each operation to its end
    // (`settles`), because it then cannot inject faults into single messages or timers.
    return faultBudget[key] !== 0 || (!settles && (key !== 'rounds' || found?.waitsForTimers))
  }
  const controls = FAULT_CONTROLS.filter(isOffered).map((control) =>
    isFullyAsynchronous && control.key === 'timeouts' ? { ...control, ...ALL_TIMEOUTS_TEXT } : control,
  )
  const isElsewhere = opened.branch === target.branch && opened.cursor !== target.step
  return (
    <div className={styles.answer} data-outcome={isWorking ? 'working' : (found?.outcome ?? 'failed')}>
      <div className={styles.head}>
        <p role="status">
          {target.checksAll && !counterexample ? 'Can any invariant break?' : 'Can this break?'}{' '}
          {report?.kind === 'failed' ? (
            <b className={styles.yes}>
              {counterexample && 'The search stopped at an error in the code. '}
              {report.why}
            </b>
          ) : (
            !isWorking && found && <ResultSummary found={found} property={property} />
          )}
        </p>
        {isWorking && <Button onClick={stop}>Stop</Button>}
        {!isWorking && canContinue && <Button onClick={continueSearch}>Continue search</Button>}
        {counterexample && <CounterexampleButton counterexample={counterexample} />}
      </div>
      {isWorking && <p className={styles.small}>{formatModelCheckProgress(found)}</p>}
      {counterexample ? (
        <CounterexampleSteps counterexample={counterexample} />
      ) : (
        <p className={styles.small}>
          The model checker explores the states that the system can reach from step {numberOf(target.step)}. A state is
          a snapshot of all nodes and messages.
        </p>
      )}
      <div className={styles.faults}>
        <span>Allow up to:</span>
        {controls.map(({ key, label, title }) => (
          <NumberStepper
            key={key}
            label={label}
            title={title}
            value={faultBudget[key] ?? 0}
            min={key === 'repeats' ? 1 : 0}
            max={9}
            onChange={(value) => setFaultBudget({ [key]: value })}
          />
        ))}
        {isElsewhere && (
          <Button onClick={() => startCheck(target.checksAll ? undefined : property.name)}>
            Check again from step {numberOf(opened.cursor)}
          </Button>
        )}
      </div>
      {!isWorking && found && <SearchAssumptions found={found} step={numberOf(target.step)} property={property} />}
    </div>
  )
}

function ResultSummary({ found, property }: { found: ModelCheckProgress; property: Property }) {
  return (
    <>
      <b className={found.outcome === 'violated' ? styles.yes : undefined}>{formatModelCheckAnswer(found, property)}</b>{' '}
      {found.warnings?.map((warning) => (
        <span key={warning} className={styles.warning} data-verdict-warning>
          Warning: {warning}{' '}
        </span>
      ))}
      <span className={styles.bounds}>{found.bounds.text}</span>
    </>
  )
}

/** Returns the current step if the user is viewing this counterexample's branch, and undefined otherwise. */
const useCounterexampleCursor = (counterexample: NarratedCounterexample): number | undefined =>
  useSession(({ opened }) => (opened && isShowingCounterexample(opened, counterexample) ? opened.cursor : undefined))

/**
 * The first click opens the counterexample at its first step. Each later click shows the next step. If the user has
 * stepped past the violation, a click returns to the violation.
 */
function CounterexampleButton({ counterexample }: { counterexample: NarratedCounterexample }) {
  const cursor = useCounterexampleCursor(counterexample)
  const next = counterexample.steps.find(({ step }) => cursor !== undefined && step > cursor)
  const last = counterexample.steps.at(-1)
  const isPastEnd = cursor !== undefined && last !== undefined && cursor > last.step
  const goal = isPastEnd ? last : next
  return (
    <Button
      weight="solid"
      onClick={() => (goal ? jumpToStep(goal.step) : useModelCheckStore.getState().showCounterexample())}
      title="Show the run that the model checker has found. It opens as a new run, and you can step through it with the → key."
    >
      <Play size={14} fill="currentColor" />{' '}
      {cursor === undefined
        ? 'Show counterexample'
        : isPastEnd
          ? 'Back to the violation'
          : next
            ? 'Next step'
            : 'Replay'}
    </Button>
  )
}

/** Lists the steps of the counterexample. While it is shown, the current step is highlighted and scrolled into view. */
function CounterexampleSteps({ counterexample }: { counterexample: NarratedCounterexample }) {
  const toneOf = useNodeChipStyle()
  const cursor = useCounterexampleCursor(counterexample)
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => {
    const row = list.current?.querySelector<HTMLElement>('[aria-current]')
    if (cursor === undefined || !row) return
    list.current?.scrollTo({ top: row.offsetTop - (list.current.clientHeight - row.offsetHeight) / 2 })
    // Also scroll the pane, because a short pane may show only a part of the list.
    row.scrollIntoView({ block: 'nearest' })
  }, [cursor])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll a long list
    <ol ref={list} className={styles.steps} tabIndex={0} aria-label="Steps of the counterexample">
      {counterexample.steps.map(({ step, number, says }, i) => (
        <li key={step} aria-current={step === cursor ? 'step' : undefined}>
          <span>{number}</span>
          <NarrationWithoutAriaLive sentence={says} toneOf={toneOf} />
          {i === counterexample.steps.length - 1 && !counterexample.error && !counterexample.conclusion && (
            <b className={styles.yes}>The counterexample ends here.</b>
          )}
        </li>
      ))}
      {counterexample.conclusion && !counterexample.error && (
        <li data-counterexample-conclusion>
          <span />
          <NarrationWithoutAriaLive sentence={counterexample.conclusion} toneOf={toneOf} />
        </li>
      )}
      {counterexample.error && (
        <li>
          <span />
          <p>{counterexample.error.event}</p>
          <b className={styles.yes}>This step causes the error.</b>
        </li>
      )}
    </ol>
  )
}

/** Lists the assumptions under which the result holds. */
function SearchAssumptions({ found, step, property }: { found: ModelCheckProgress; step: string; property: Property }) {
  return (
    <details className={styles.rules} open={found.outcome !== 'violated'}>
      <summary>Assumptions of this search (from step {step})</summary>
      <ul>
        {property.kind === 'eventually' && !property.isEndCondition && (
          <li>
            This invariant may be false for a while. It counts as violated only if it can never become true again.
          </li>
        )}
        {found.rules.map((rule) => (
          <li key={rule}>{rule}</li>
        ))}
      </ul>
    </details>
  )
}
