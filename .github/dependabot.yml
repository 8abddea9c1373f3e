version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      minor-updates:
        update-types: [minor, patch]
    ignore:
      # See the comment in pom.xml.
      - dependency-name: org.apache.maven.plugins:maven-compiler-plugin
      # These versions need Maven 3.9, and Debian 12 has 3.8.
      - dependency-name: org.apache.maven.plugins:maven-surefire-plugin
        versions: ["[3.7,)"]
      - dependency-name: org.apache.maven.plugins:maven-failsafe-plugin
        versions: ["[3.7,)"]
      - dependency-name: org.codehaus.mojo:flatten-maven-plugin
        versions: ["[1.9,)"]

  - package-ecosystem: npm
    directory: /swarmdns-admin
    schedule:
      interval: monthly
    ignore:
      # Newer versions need Node.js 20, and Debian 12 has 18.
      - dependency-name: playwright-core

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
