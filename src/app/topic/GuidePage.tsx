import type { ReactNode } from 'react'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import styles from './GuidePage.module.css'

/** The frame of the pages that lead to the content: a topic's page and the Teach page. */
export function GuidePage(props: { id: string; title: string; description: string; children: ReactNode }) {
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-guide={props.id}>
      <SharedSvgDefs />
      <header className={styles.title}>
        <h1>{props.title}</h1>
        <p>{props.description}</p>
      </header>
      {props.children}
    </main>
  )
}
