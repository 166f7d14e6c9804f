import { useEffect, useRef } from 'react'
import { glossaryTermName } from '../../scene/glossary/terms.ts'
import { GLOSSARY_TOPICS } from '../../scene/glossary/topics.ts'
import { Dialog } from './Dialog.tsx'
import { useDialogs } from './dialogStore.ts'
import styles from './GlossaryDialog.module.css'

/** The terms of all labs, grouped by topic. */
export function GlossaryDialog() {
  const wanted = useDialogs(({ glossaryTerm }) => glossaryTerm)
  const wantedEntry = useRef<HTMLDivElement>(null)
  useEffect(() => {
    wantedEntry.current?.scrollIntoView({ block: 'center' })
  }, [])
  return (
    <Dialog title="Glossary">
      {GLOSSARY_TOPICS.map(({ title, terms }) => (
        <section key={title} className={styles.topic}>
          <h3>{title}</h3>
          <dl>
            {Object.entries(terms).map(([term, meaning]) => (
              <div key={term} {...(term === wanted && { ref: wantedEntry, className: styles.wanted })}>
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
