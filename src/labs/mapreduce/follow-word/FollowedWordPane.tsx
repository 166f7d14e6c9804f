import type { LucideIcon } from 'lucide-react'
import { ChevronLeft, ChevronRight, X } from 'lucide-react'
import { type FormEvent, useMemo, useState } from 'react'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { openQuestionInWhyPanel } from '../../../features/why/whyStore.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import { useFollowedWord, useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import shared from '../../../ui/panes/NodeInspector.module.css'
import { chainPositionOfDisplayedJob, lastStepOfDisplayedJob, optionsOfDisplayedJob } from '../model/displayedJob.ts'
import { outputPairsSortedByCount } from '../model/outputKeys.ts'
import { useMapReduceRun } from '../typedRun.ts'
import styles from './FollowedWordPane.module.css'
import { summarizeWordByPhase } from './phaseSummaries.ts'
import { useFollowedWordEvents } from './useFollowedWordEvents.ts'
import { useNounForJobKeys } from './useNounForJobKeys.ts'
import type { FollowedWordEvent } from './wordEvents.ts'
import { filterWordEventsByJob } from './wordEvents.ts'

/** The number of words shown before the user asks for more. */
const INITIAL_SUGGESTIONS = 9
const MAX_SUGGESTIONS = 60

/** Shows what happened to the followed word in each phase, with buttons that jump to the steps that affect it. */
export function FollowedWordPane() {
  const opened = useMapReduceRun()
  const { word, words, noun } = useWordChoice()
  const events = useFollowedWordEvents()
  if (opened === undefined) return null
  const world = opened.frame
  const shape = optionsOfDisplayedJob(world, opened.scenario.config)
  // The summary is about the displayed job, but the step buttons follow the word through all jobs of a chain.
  const eventsOfJob = filterWordEventsByJob(events, chainPositionOfDisplayedJob(world))
  const { cursor } = opened
  const isMissing = eventsOfJob.length === 0 && words.length > 0 && !words.some(([key]) => key === word)
  const now = events.filter(({ step }) => step === cursor)
  const renderJumpButton = (direction: string, Icon: LucideIcon, event: FollowedWordEvent | undefined) => (
    <Button
      aria-label={`${direction} step with “${word}”`}
      disabled={!event}
      onClick={() => event && jumpToStep(event.step)}
    >
      <Icon size={18} aria-hidden="true" />
    </Button>
  )
  return (
    <section className={`${shared.pane} ${styles.pane}`} aria-label={`Follow a ${noun}`}>
      <header className={styles.head}>
        <WordSearchField key={word} />
        {word !== undefined && (
          <div className={styles.steps}>
            <Button
              aria-label={`Why does “${word}” go to its reducer?`}
              onClick={() => openQuestionInWhyPanel({ word })}
            >
              Why?
            </Button>
            {renderJumpButton(
              'Previous',
              ChevronLeft,
              events.findLast(({ step }) => step < cursor),
            )}
            {renderJumpButton(
              'Next',
              ChevronRight,
              events.find(({ step }) => step > cursor),
            )}
          </div>
        )}
      </header>
      {word !== undefined && isMissing && (
        <p className={styles.missing}>
          {shape.own === undefined && shape.recorded === undefined
            ? 'This word is not in the text.'
            : 'The job emits no pair with this key.'}
        </p>
      )}
      {word !== undefined && !isMissing && (
        <ul className={styles.path}>
          {summarizeWordByPhase(word, eventsOfJob, shape).map(({ kind, count, label, detail }) => (
            <li key={kind} data-stage={kind} data-now={now.some((event) => event.kind === kind) || undefined}>
              <b>{count?.toLocaleString('en') ?? '–'}</b>
              <span>{label}</span>
              <em>{detail}</em>
            </li>
          ))}
        </ul>
      )}
      <SuggestedWords />
    </section>
  )
}

/** The search field and the suggested words, for choosing a word to follow. */
export function WordToFollowPicker() {
  return (
    <div className={styles.search}>
      <WordSearchField />
      <SuggestedWords />
    </div>
  )
}

/** A field that shows the followed word and searches for another word. */
function WordSearchField() {
  const { word, follow, words, noun } = useWordChoice()
  const [text, setText] = useState(word ?? '')
  const find = (event: FormEvent) => {
    event.preventDefault()
    const wanted = text.trim()
    const found = words.find(([key]) => key === wanted) ?? words.find(([key]) => startsWith(key, wanted))
    if (wanted !== '') follow(found?.[0] ?? wanted)
  }
  return (
    <form className={styles.find} role="search" onSubmit={find}>
      <svg width="11" height="11" viewBox="0 0 11 11" aria-hidden="true">
        <path d="M5.5 0 11 5.5 5.5 11 0 5.5z" />
      </svg>
      <input
        type="text"
        aria-label={`Find a ${noun} to follow`}
        placeholder={`Follow a ${noun}`}
        list="words-of-job"
        autoComplete="off"
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <datalist id="words-of-job">
        {words.slice(0, MAX_SUGGESTIONS).map(([key]) => (
          <option key={key} value={key} />
        ))}
      </datalist>
      {word !== undefined && (
        <button type="button" aria-label={`Stop following “${word}”`} onClick={() => follow(undefined)}>
          <X size={15} />
        </button>
      )}
    </form>
  )
}

const startsWith = (key: string, text: string) => key.toLowerCase().startsWith(text.toLowerCase())

/** Lists words to follow, most frequent first. */
function SuggestedWords() {
  const { word, follow, words, noun } = useWordChoice()
  const revealsFuture = useView((view) => view.revealsFuture)
  const [all, setAll] = useState(false)
  if (words.length === 0) return null
  const shown = words.slice(0, all ? MAX_SUGGESTIONS : INITIAL_SUGGESTIONS)
  const more = words.length - shown.length
  return (
    <div className={styles.others}>
      <p>
        <b>{word === undefined ? `Follow a ${noun}` : `Follow another ${noun}`}</b>
        <span>or click any {noun}</span>
      </p>
      <div className={styles.words}>
        {shown.map(([key, count]) => (
          <button key={key} type="button" aria-pressed={key === word} onClick={() => follow(key)}>
            <span>{key}</span> {revealsFuture && <b>{count}</b>}
          </button>
        ))}
        {more > 0 &&
          (all ? (
            <span className={styles.more}>{formatWithSeparators(more)} more: type to search</span>
          ) : (
            <button type="button" className={styles.more} onClick={() => setAll(true)}>
              {formatWithSeparators(more)} more
            </button>
          ))}
      </div>
    </div>
  )
}

/** Returns the followed word, and the words that the user can follow: those in the displayed job's final output. */
function useWordChoice() {
  const { recording, length = 0, cursor = 0, scenario } = useMapReduceRun() ?? {}
  const lastStep = recording === undefined ? 0 : lastStepOfDisplayedJob(recording, length, cursor)
  const words = useMemo(
    () => (recording && scenario ? outputPairsSortedByCount(recording.frame(lastStep), scenario.config) : []),
    [recording, lastStep, scenario],
  )
  return {
    word: useFollowedWord(),
    follow: useView((view) => view.followWord),
    words,
    noun: useNounForJobKeys(),
  }
}
