import type { CSSProperties } from 'react'
import type { TextScreenBody } from '../../engine/lecture/lectureKeyStep.ts'
import { HEADLINE_HIGHLIGHT_MARKUP_REGEX } from '../../narration/story/keyStepClaims.ts'
import styles from './TextScreenPage.module.css'

/** The paragraph, list, code and image of a screen. */
export function ScreenBody({ body: { paragraph, list, code, image } }: { body: TextScreenBody }) {
  return (
    <>
      {(paragraph || list) && (
        <div className={styles.text}>
          {paragraph && <p>{paragraph}</p>}
          {list && (
            <ul>
              {list.map((item, i) => (
                <li key={i}>
                  {item
                    .split(HEADLINE_HIGHLIGHT_MARKUP_REGEX)
                    .map((part, j) => (j % 2 === 1 ? <b key={j}>{part.slice(1, -1)}</b> : part))}
                </li>
              ))}
            </ul>
          )}
        </div>
      )}
      {code && (
        <pre style={{ '--lines': code.split('\n').length } as CSSProperties}>
          {/* An export draws each text node without its indentation, so each line gets its own element. */}
          {code.split('\n').map((line, i) => (
            <code key={i}>{line || ' '}</code>
          ))}
        </pre>
      )}
      {image && <img src={image.src} alt={image.alt} />}
    </>
  )
}
