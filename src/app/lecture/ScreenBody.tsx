import type { CSSProperties } from 'react'
import type { TextScreenBody } from '../../engine/lecture/lectureKeyStep.ts'
import { groupNestedItems, isNestedItem } from '../../engine/lecture/nestedList.ts'
import { countCodeColumns } from '../../engine/lecture/screenTextLayout.ts'
import { splitBoldPhrases } from '../../narration/story/formulaMarkup.ts'
import { TextWithFormulas, useHasFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import styles from './TextScreenPage.module.css'

/** The paragraph, list, code and image of a screen. The list must be normalized. */
export function ScreenBody({ body: { paragraph, list, code, image } }: { body: TextScreenBody }) {
  return (
    <>
      {(paragraph || list) && (
        <div className={styles.text}>
          {paragraph && (
            <p>
              <TextWithFormulas text={paragraph} />
            </p>
          )}
          {list && <NestedList list={list} />}
        </div>
      )}
      {code && (
        <pre style={{ '--lines': code.split('\n').length, '--columns': countCodeColumns(code) } as CSSProperties}>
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

function NestedList({ list }: { list: readonly string[] }) {
  return (
    <ul>
      {groupNestedItems(list).map((group, i) => {
        const nested = group.filter(isNestedItem)
        return (
          <li key={i}>
            {nested.length < group.length && <ItemText item={group[0] ?? ''} />}
            {nested.length > 0 && (
              <ul>
                {nested.map((item, j) => (
                  <li key={j}>
                    {/* An export draws neither list markers nor generated text. */}
                    <span className={styles.bullet} aria-hidden="true">
                      –
                    </span>
                    <ItemText item={item.trimStart()} />
                  </li>
                ))}
              </ul>
            )}
          </li>
        )
      })}
    </ul>
  )
}

function ItemText({ item }: { item: string }) {
  return splitBoldPhrases(item, useHasFormulas()).map((part, i) =>
    i % 2 === 1 ? (
      <b key={i}>
        <TextWithFormulas text={part} />
      </b>
    ) : (
      <TextWithFormulas key={i} text={part} />
    ),
  )
}
