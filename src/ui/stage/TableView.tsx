import type { ReactNode } from 'react'
import { Table, type TableProps } from '../table/Table.tsx'
import styles from './TableView.module.css'

/** A scrollable container for the tables that replace a figure in the table view. */
export function TableView({ className = '', children }: { className?: string; children: ReactNode }) {
  return <div className={`${styles.scroll} ${className}`}>{children}</div>
}

interface DataTableProps extends Required<Pick<TableProps, 'caption' | 'titles' | 'rows'>> {
  omitIfEmpty?: boolean
  'data-ring-table'?: true
}

/** One table of a table view. */
export function DataTable({ omitIfEmpty = false, ...table }: DataTableProps) {
  return omitIfEmpty && table.rows.length === 0 ? null : <Table className={styles.table} {...table} />
}
