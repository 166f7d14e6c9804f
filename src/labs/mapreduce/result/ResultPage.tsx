import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { MAPREDUCE_LIMITS } from '../../../protocols/mapreduce/config.ts'
import { Button } from '../../../ui/Button.tsx'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { addressOfFile, addressOfOpen, type Brought, broughtAt } from './brought.ts'
import { Output } from './Output.tsx'
import { Result } from './Result.tsx'
import styles from './ResultPage.module.css'
import { stepFirstPart } from './stepThrough.ts'
import { TextPicker } from './TextPicker.tsx'
import type { WordMode } from './tally.ts'
import { type CountedText, useCounting } from './useCounting.ts'

/** The state in the URL: the text, the word matching mode and the selected word. */
interface Shown {
  readonly text: string
  readonly mode?: WordMode | undefined
  readonly word?: string | undefined
}

const MODES: Readonly<Record<string, WordMode>> = { plain: 'plain', standing: 'asTheyStand' }

function read(rest: string): Shown {
  const [text = '', mode = '', word] = rest.split('/')
  try {
    return { text, mode: MODES[mode], word: word && decodeURIComponent(word) }
  } catch {
    return { text }
  }
}

function format({ text, mode, word }: Shown): string {
  if (mode === undefined && word === undefined) return text
  const words = [text || 'declaration', mode === 'asTheyStand' ? 'standing' : 'plain']
  return [...words, ...(word === undefined ? [] : [encodeURIComponent(word)])].join('/')
}

/** The page that counts the words of a whole text and shows where each word occurs. */
export function ResultPage({ lab, urlState, saveUrlState }: PageProps) {
  // If the URL names no text, use the text of the open scenario and write it into the URL.
  const [open] = useState(addressOfOpen)
  const place = urlState || open
  useEffect(() => {
    if (place !== urlState) saveUrlState(place)
  })
  const [{ text, mode, word }, show] = useUrlState(place, saveUrlState, read, format)
  const brought = useMemo(() => broughtAt(text), [text])
  // Adds an entry to the browser history, so that Back returns to the previous text.
  const goTo = (place: string) => {
    location.hash = `/${lab}/result/${place}`
  }
  const picker = <TextPicker onFile={(file) => goTo(addressOfFile(file))} onBuiltIn={goTo} />
  if (typeof brought === 'string') {
    return (
      <Plain title="The text for this link is not available" why={brought}>
        {picker}
      </Plain>
    )
  }
  if (brought.kind === 'written') return <Output {...brought} />
  return (
    <Asking key={text} brought={brought} picker={picker}>
      {(counted) => (
        <Result
          counted={counted}
          mode={mode ?? counted.text.job.words ?? 'asTheyStand'}
          word={word}
          picker={picker}
          onShow={(change) => show((old) => ({ ...old, ...change }))}
        />
      )}
    </Asking>
  )
}

interface Wanted {
  readonly brought: Brought
  /** The control for choosing another text. */
  readonly picker: ReactNode
  children(counted: CountedText): ReactNode
}

/** Counts the words of a text. If the file is too large to simulate, asks the user first. */
function Asking({ brought, picker, children }: Wanted) {
  const file = brought.kind === 'file' ? brought.file : undefined
  const [state, setState] = useState<'asks' | 'counts' | 'cancelled'>(
    file !== undefined && file.size > MAPREDUCE_LIMITS.bytes ? 'asks' : 'counts',
  )
  const size = file && `${(file.size / 1e6).toLocaleString('en', { maximumFractionDigits: 1 })} MB`
  if (state !== 'counts') {
    return (
      <Plain
        title={state === 'asks' ? `${brought.name} is ${size}` : `${brought.name} was not counted`}
        why={
          state === 'asks'
            ? 'This file is too large to simulate step by step. You can count all its words at once, or step through its first lines.'
            : 'You canceled the word count.'
        }
      >
        <Button weight="solid" onClick={() => setState('counts')}>
          Count all words
        </Button>
        {file && <Button onClick={() => void stepFirstPart(file)}>Step through the first lines</Button>}
        {picker}
      </Plain>
    )
  }
  return (
    <Counting brought={brought} picker={picker} onCancel={() => setState('cancelled')}>
      {children}
    </Counting>
  )
}

function Counting({ brought, picker, children, onCancel }: Wanted & { onCancel(): void }) {
  const counting = useCounting(brought)
  if (counting.kind === 'counted') return children(counting)
  if (counting.kind === 'failed') {
    return (
      <Plain title={`Cannot count the words in ${brought.name}`} why={counting.why}>
        {picker}
      </Plain>
    )
  }
  return (
    <div className={`${styles.plain} ${styles.working}`}>
      <h1>Counting the words in {brought.name}</h1>
      <progress value={counting.share} aria-label="Counting progress" />
      <div className={styles.buttons}>
        <Button onClick={onCancel}>Cancel</Button>
      </div>
    </div>
  )
}

function Plain({ title, why, children }: { title: string; why: string; children: ReactNode }) {
  return (
    <section className={styles.plain} role="alert">
      <h1>{title}</h1>
      <p>{why}</p>
      <div className={styles.buttons}>{children}</div>
    </section>
  )
}
