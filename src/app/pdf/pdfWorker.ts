// The legacy build also runs in the browsers of the last few years. It starts to listen when it is imported in a worker.
import 'pdfjs-dist/legacy/build/pdf.worker.mjs'
