import { ArrowLeft } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { withoutItems } from '../../engine/text/collections.ts'
import { narrationForFrame } from '../../scene/caption.ts'
import { glossaryTermName, splitAtGlossaryTerms } from '../../scene/glossary/terms.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useIsPresenting } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useFocusPanelUntilClosed } from '../../ui/hooks/useFocusPanelUntilClosed.ts'
import { PanelCloseButton } from '../PanelCloseButton.tsx'
import { CausalChainList } from './CausalChainList.tsx'
import { useLabContentForWhyPanel } from './labExplanations.ts'
import { WhyPanelValuesTab } from './ValuesTab.tsx'
import styles from './WhyPanel.module.css'
import { goBackInWhyPanel, selectWhyPanelTab, useWhyPanelStore } from './whyStore.ts'

const TABS = [
  ['causes', 'Causes'],
  ['effects', 'Effects'],
  ['values', 'Values'],
  ['terms', 'Glossary'],
] as const

/** The "Why?" panel, with tabs for a step's causes, its effects, state values and the glossary. */
export function WhyPanel() {
  const opened = useLoadedRun()
  const questions = useWhyPanelStore((why) => why.questions)
  const presenting = useIsPresenting()
  const box = useRef<HTMLElement>(null)
  const question = questions.at(-1)
  useFocusPanelUntilClosed(box, '[data-asks-why]')
  useEffect(() => {
    if (question === undefined) return
    // The clicked button was unmounted with the previous answer, so move the focus to the panel.
    if (document.activeElement === document.body) box.current?.focus({ preventScroll: true })
    for (const containerSelector of ['[data-pane]', 'aside']) box.current?.closest(containerSelector)?.scrollTo(0, 0)
  }, [question])
  if (opened === undefined || question === undefined) return null
  const { tab } = question
  return (
    <section ref={box} className={styles.why} tabIndex={-1} aria-label="Why?" data-presenting={presenting || undefined}>
      <header>
        <h2 className="visually-hidden">Why?</h2>
        {TABS.map(([name, title]) => (
          <button
            key={name}
            type="button"
            className={styles.side}
            aria-pressed={name === tab}
            onClick={() => selectWhyPanelTab(name)}
          >
            {title}
          </button>
        ))}
        <PanelCloseButton />
      </header>
      {questions.length > 1 && (
        <Button weight="quiet" onClick={goBackInWhyPanel}>
          <ArrowLeft size={16} /> Back to the previous question
        </Button>
      )}
      {tab === 'values' && <WhyPanelValuesTab opened={opened} />}
      {tab === 'terms' && <GlossaryTab opened={opened} />}
      {(tab === 'causes' || tab === 'effects') && (
        <CausalChainList key={`${tab} ${questions.length}`} opened={opened} question={question} />
      )}
    </section>
  )
}

/** Shows the lab's glossary, starting with the terms in the current narration. */
function GlossaryTab({ opened }: { opened: LoadedRun }) {
  const { glossary } = useLabContentForWhyPanel()
  const mentioned = splitAtGlossaryTerms(
    sentenceToText(narrationForFrame(opened.frame, opened.protocol, '')),
    glossary,
  ).map(({ term }) => term)
  const all = Object.keys(glossary).sort((a, b) => a.localeCompare(b, 'en'))
  const parts = {
    'Terms in this step': all.filter((term) => mentioned.includes(term)),
    'Other terms in this topic': withoutItems(all, mentioned),
  }
  return Object.entries(parts).map(
    ([title, terms]) =>
      terms.length > 0 && (
        <div key={title}>
          <h3>{title}</h3>
          <dl className={styles.terms}>
            {terms.map((term) => (
              <div key={term}>
                <dt>{glossaryTermName(term)}</dt>
                <dd>{glossary[term]}</dd>
              </div>
            ))}
          </dl>
        </div>
      ),
  )
}
