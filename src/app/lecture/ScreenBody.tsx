import type { CSSProperties } from 'react'
import type { TextScreenBody } from '../../engine/lecture/lectureKeyStep.ts'
import { splitBoldPhrases } from '../../narration/story/formulaMarkup.ts'
import { TextWithFormulas, useHasFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import styles from './TextScreenPage.module.css'

/** The paragraph, list, code and image of a screen. */
export function ScreenBody({ body: { paragraph, list, code, image } }: { body: TextScreenBody }) {
  const hasFormulas = useHasFormulas()
  return (
    <>
      {(paragraph || list) && (
        <div className={styles.text}>
          {paragraph && (
            <p>
              <TextWithFormulas text={paragraph} />
            </p>
          )}
          {list && (
            <ul>
              {list.map((item, i) => (
                <li key={i}>
                  {splitBoldPhrases(item, hasFormulas).map((part, j) =>
                    j % 2 === 1 ? (
                      <b key={j}>
                        <TextWithFormulas text={part} />
                      </b>
                    ) : (
                      <TextWithFormulas key={j} text={part} />
                    ),
                  )}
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
