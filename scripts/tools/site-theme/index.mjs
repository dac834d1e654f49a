// VitePress's default theme, with a home page, wider code blocks and diagrams.
import DefaultTheme from 'vitepress/theme';
import HomePage from './home-page.vue';
import { MermaidDiagram } from './mermaid-diagram.mjs';
import './style.css';

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('HomePage', HomePage);
    app.component('MermaidDiagram', MermaidDiagram);
  },
};
