import type { ComponentProps, ReactNode } from 'react'
import styles from './Table.module.css'

/**
 * A column's header, which may have attributes. With `field`, the column's cells get a `data-field` attribute. `false`
 * hides the column.
 */
type ColumnTitle =
  string | false | (Omit<ComponentProps<'th'>, 'title'> & { title: ReactNode; field?: string; 'data-detail'?: string })

/** The cells of a row, one for each column. The first is the row's header. The object form adds data attributes. */
type TableRow =
  readonly ReactNode[] | { readonly cells: readonly ReactNode[]; readonly [data: `data-${string}`]: unknown }

export interface TableProps extends ComponentProps<'table'> {
  caption?: string
  titles?: readonly ColumnTitle[]
  /** Replaces `titles` if the head needs several rows. */
  head?: ReactNode
  rows?: readonly TableRow[]
  /** The `<tr>` elements that follow `rows`, for cells that need their own attributes. */
  children?: ReactNode
  /** Further `<tbody>` elements, or a `<tfoot>`. */
  sections?: ReactNode
  /** The part that only screen readers get. */
  visuallyHidden?: 'caption' | 'titles'
  /** A CSS length. In a fixed layout, it also applies while the titles are hidden. */
  firstColumnWidth?: string
  /** Low rows without lines between them. */
  isCompact?: boolean
  /** Aligns all values to the right, or only the last column, which is then emphasized as the result. */
  alignRight?: 'values' | 'result'
}

/** A table in the app's style. Any rule of `className` overrides that style. */
export function Table(props: TableProps) {
  const { caption, titles, head, rows, children, sections, ...others } = props
  const { visuallyHidden, firstColumnWidth, isCompact, alignRight, className, ...attributes } = others
  const columns = titles?.map((title) => (typeof title === 'string' ? { title, field: undefined } : title))
  const classOf = (part: typeof visuallyHidden) => (part === visuallyHidden ? 'visually-hidden' : undefined)
  const classes = [styles.table, isCompact && styles.compact, alignRight && styles[alignRight], className]
  return (
    <table className={classes.filter(Boolean).join(' ')} {...attributes}>
      {caption && <caption className={classOf('caption')}>{caption}</caption>}
      {firstColumnWidth && (
        <colgroup>
          <col style={{ width: firstColumnWidth }} />
        </colgroup>
      )}
      {(head || columns) && <thead className={classOf('titles')}>{head ?? <tr>{columns?.map(renderTitle)}</tr>}</thead>}
      {(rows || children) && (
        <tbody>
          {rows?.map((row, rowIndex) => {
            const { cells, ...data } = 'cells' in row ? row : { cells: row }
            return (
              <tr key={rowIndex} {...data}>
                <th scope="row">{cells[0]}</th>
                {(columns ?? cells.map(() => undefined)).map(
                  (column, i) =>
                    i > 0 &&
                    column !== false && (
                      <td key={i} data-field={column?.field}>
                        {cells[i]}
                      </td>
                    ),
                )}
              </tr>
            )
          })}
          {children}
        </tbody>
      )}
      {sections}
    </table>
  )
}

function renderTitle(column: Exclude<ColumnTitle, string>, index: number) {
  if (column === false) return null
  const { title, field: _, ...attributes } = column
  // A screen reader would announce an empty header.
  if (title === '') return <td key={index} />
  return (
    <th key={index} scope="col" {...attributes}>
      {title}
    </th>
  )
}
