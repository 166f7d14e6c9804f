import { showLoadErrorNotice } from '../../store/notices.ts'

const reportLoadError = () => void showLoadErrorNotice('the editor')

/** The editors for a student's own program, by topic ID. */
export const OWN_CODE_TOOLS: Readonly<Record<string, { title: string; note: string; open(): void }>> = {
  mapreduce: {
    title: 'Run your Python job',
    note: import.meta.env.IS_SINGLE_FILE ? 'Python is not included in this file' : 'Paste a mapper and a reducer',
    open: () => void import('../routing/openPythonJob.ts').then((loaded) => loaded.openPythonJob(), reportLoadError),
  },
  spark: {
    title: 'Run PySpark',
    note: import.meta.env.IS_SINGLE_FILE ? 'Python is not included in this file' : 'Paste an RDD program',
    open: () =>
      void import('../routing/openPysparkProgram.ts').then((loaded) => loaded.openPysparkProgram(), reportLoadError),
  },
}
