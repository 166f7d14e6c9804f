import { sentenceToText } from '../../engine/kernel/role.ts'
import { frameCaption } from '../../scene/caption.ts'
import { glossaryTermName, splitAtGlossaryTerms } from '../../scene/glossary/terms.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { useLabExplanations } from './labExplanations.ts'
import styles from './WhyPanel.module.css'

/** Shows the lab's glossary, starting with the terms in the current narration. */
export function GlossaryTab({ opened }: { opened: OpenRun }) {
  const { glossary } = useLabExplanations()
  const mentioned = splitAtGlossaryTerms(sentenceToText(frameCaption(opened.frame, opened.protocol, '')), glossary).map(
    ({ term }) => term,
  )
  const all = Object.keys(glossary).sort((a, b) => a.localeCompare(b, 'en'))
  const parts = {
    'Terms in this step': all.filter((term) => mentioned.includes(term)),
    'Other terms in this lab': all.filter((term) => !mentioned.includes(term)),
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
