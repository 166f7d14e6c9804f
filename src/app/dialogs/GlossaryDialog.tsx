import { glossaryTermName } from '../../scene/glossary/terms.ts'
import { GLOSSARY_TOPICS } from '../../scene/glossary/topics.ts'
import { Dialog } from './Dialog.tsx'
import styles from './GlossaryDialog.module.css'

/** The terms of all labs, grouped by topic. */
export function GlossaryDialog() {
  return (
    <Dialog title="Glossary">
      {GLOSSARY_TOPICS.map(({ title, terms }) => (
        <section key={title} className={styles.topic}>
          <h3>{title}</h3>
          <dl>
            {Object.entries(terms).map(([term, meaning]) => (
              <div key={term}>
                <dt>{glossaryTermName(term)}</dt>
                <dd>{meaning}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </Dialog>
  )
}
