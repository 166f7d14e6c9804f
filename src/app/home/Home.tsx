import pictures from 'virtual:home-pictures'
import { ArrowDown, Play } from 'lucide-react'
import { Fragment } from 'react'
import type { ListedLab } from '../../labs/lab.ts'
import { FigureDefs } from '../../ui/FigureDefs.tsx'
import { useStepKeys } from '../../ui/useStepKeys.ts'
import styles from './Home.module.css'
import { LabCard } from './LabCard.tsx'
import { Machines } from './Machines.tsx'
import { type LabInStack, STACK, WHOLE_STACK } from './stack.ts'

const KEYS = [
  ['→', 'Step forward'],
  ['←', 'Step back'],
  ['Space', 'Play or pause'],
] as const

/** The message that Start sends: to the Chord lab beside it, on a screen that is wide enough. */
function Arrow() {
  return (
    <svg className={styles.arrow} width="412" height="40" viewBox="0 0 412 40" aria-hidden="true">
      <path d="M0 20H150" />
      <path className={styles.ahead} d="M200 20H402" markerEnd="url(#head-message)" />
      <rect x="94" y="5" width="96" height="30" rx="15" />
      <text x="142" y="25">
        join(50)
      </text>
    </svg>
  )
}

/** Links to the pages of each lab that do not show a single run. */
function OtherPages({ labs }: { labs: readonly ListedLab[] }) {
  return (
    <nav className={styles.pages} aria-label="Comparisons and experiments">
      {labs
        .map((lab) => ({ ...lab, pages: lab.pages.filter(({ load }) => load !== undefined) }))
        .filter(({ pages }) => pages.length > 0)
        .map((lab) => (
          <p key={lab.id}>
            {lab.title}:{' '}
            {lab.pages.map(({ id, title }, i) => (
              <Fragment key={id}>
                {i > 0 && ' · '}
                <a href={`#/${lab.id}/${id}`}>{title}</a>
              </Fragment>
            ))}
          </p>
        ))}
    </nav>
  )
}

const START = '#/chord/chord-join-50/0'

/** The first step forward leads into the first run. */
const STEPS = {
  forward: () => {
    location.hash = START
  },
}

/** The atlas: the stack of cluster software with a lab in each layer, and the way into the first run. */
export function Home({ labs }: { labs: readonly ListedLab[] }) {
  useStepKeys(STEPS)
  const card = (place: LabInStack) => {
    const lab = labs.find(({ id }) => id === place.lab)
    return lab && <LabCard key={lab.id} lab={lab} place={place} picture={pictures[lab.id]} />
  }
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-home>
      <FigureDefs />
      <section className={styles.opening}>
        <h1>Step through distributed systems, one message at a time.</h1>
        <p>
          Each lab simulates a real protocol in your browser. You can pause at any message, step backward, and
          crash nodes.
        </p>
        <dl className={styles.keys}>
          {KEYS.map(([key, words]) => (
            <Fragment key={key}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{words}</dd>
            </Fragment>
          ))}
        </dl>
        <a className={styles.start} href={START}>
          <Arrow />
          <Play size={16} fill="currentColor" aria-hidden="true" />
          <span>
            Start with <code>join(50)</code>
          </span>
        </a>
        <OtherPages labs={labs} />
      </section>
      <ol className={styles.stack} aria-label="Layers of cluster software">
        {STACK.map((layer) => (
          <li key={layer.title}>
            <section className={styles.layer}>
              <div className={styles.about}>
                <h2>{layer.title}</h2>
                <p>{layer.does}</p>
                <p className={styles.also}>{layer.also}</p>
              </div>
              <div className={styles.labs}>{layer.labs.map(card)}</div>
            </section>
            <p className={styles.link}>
              <ArrowDown size={15} aria-hidden="true" />
              {layer.link}
            </p>
          </li>
        ))}
        <li>
          <section className={`${styles.layer} ${styles.machines}`}>
            <h2>Machines</h2>
            <div className={styles.together}>
              <Machines pictures={labs.flatMap(({ id }) => pictures[id] ?? [])} />
              <div>{card(WHOLE_STACK)}</div>
            </div>
          </section>
        </li>
      </ol>
    </main>
  )
}
