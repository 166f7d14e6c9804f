import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { connectStores } from '../store/connectStores.ts'
import { guardAgainstDoubleClicks } from '../ui/controls/doubleClickGuard.ts'
import { App } from './App.tsx'
import { hasTeacherWorkInSharedStorage } from './assignments/teacher/hasTeacherWork.ts'
import { offerPdfsToAppCopies } from './pdf/pdfsOfOpener.ts'
import './styles/tokens.css'
import './styles/base.css'
import './first-load/stillPicture.css'

const root = document.getElementById('root')
if (root === null) throw new Error('index.html has no element #root')
connectStores()
offerPdfsToAppCopies(async (file) => (await import('./pdf/pdfStorage.ts')).loadPdfBytes(file))
if (hasTeacherWorkInSharedStorage())
  void import('./assignments/teacher/protectCodeDrafts.ts').then(({ protectCodeDrafts }) => protectCodeDrafts())
guardAgainstDoubleClicks()
createRoot(root).render(
  <StrictMode>
    <App />
  </StrictMode>,
)
