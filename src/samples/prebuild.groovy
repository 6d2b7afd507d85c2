// Writes more applications to target: copies of samples, with another pom.
def modules = []
def otherVersions = System.getProperty('other-versions.skip') == 'false'
def copy = { String sample, String folder, Closure<String> pom ->
    if (!otherVersions) return
    def from = new File(basedir, sample).toPath()
    def to = new File(basedir, "target/$folder/$sample").toPath()
    from.resolve('src').toFile().eachFileRecurse(groovy.io.FileType.FILES) { file ->
        def target = to.resolve(from.relativize(file.toPath())).toFile()
        target.parentFile.mkdirs()
        target.bytes = file.bytes
    }
    to.resolve('pom.xml').toFile().text = pom(from.resolve('pom.xml').toFile().text)
        .replace("<artifactId>$sample<", "<artifactId>$sample-$folder<")
    modules << "<module>$folder/$sample</module>"
}

// The samples that matter most, once more with each older Spring Boot. Each folder boot-* has a pom with its versions.
def parent = ~/(?s)<parent>.*?<.parent>/
def managed = ~/(?s)<dependencyManagement>\s*<dependencies>\n(.*?)    <.dependencies>/
def direct = ~/(?s)\n  <dependencies>\n(.*?)  <.dependencies>/
def cloud = ~/(?s)      <dependency>\s*<groupId>[^<]*<.groupId>\s*<artifactId>spring-cloud-dependencies<.*?<.dependency>\n/
basedir.eachDirMatch(~/boot-.*/) { boot ->
    def versions = new File(boot, 'pom.xml').text
    def (imports, dependencies) = [managed, direct].collect { (versions =~ it).with { it.find() ? it.group(1) : '' } }
    ['first-caller', 'scheduled-task'].each { sample ->
        copy(sample, boot.name) { pom ->
            pom.replaceFirst(parent) { (versions =~ parent)[0] }
                .replaceFirst(cloud, '')
                .replaceFirst(/<dependencyManagement>\s*<dependencies>\n/) { it + imports }
                .replaceFirst(/\n  <dependencies>\n/) { it + dependencies }
        }
    }
}
if (otherVersions) {
    // Resilience4j ends each call of an HTTP interface after 1 s. On a busy machine, the first call takes longer.
    def settings = new File(basedir, 'target/boot-4.1/first-caller/src/main/resources/application.properties')
    settings.text = 'spring.cloud.circuitbreaker.resilience4j.disable-time-limiter=true\n'
}

// config-client has most modules of Spring Cloud. Its copies take their versions from roster-bom.
def manage = { String pom, String boms -> pom.replace((pom =~ managed)[0][1], boms) }
def rosterBom = ~/(?s)      <dependency>\s*<groupId>io.roster<.groupId>\s*<artifactId>roster-bom<.*?<.dependency>\n/

// On Spring Boot 4.1, roster-bom alone is enough.
def bomAlone = { String pom ->
    manage(pom, (pom =~ rosterBom)[0]).replaceFirst(parent) { (new File(basedir, 'boot-4.1/pom.xml').text =~ parent)[0] }
}
copy('config-client', 'bom-alone', bomAlone)

// With roster-bom before the application's own Spring Cloud.
copy('config-client', 'bom-first') { pom -> manage(pom, (pom =~ rosterBom)[0] + (pom =~ cloud)[0]) }

// With Spring Cloud, but without Roster's starter, which brings the right versions.
copy('config-client', 'lock-client') { pom -> bomAlone(pom).replace('roster-discovery-spring-boot-starter', 'roster-lock-client') }
if (otherVersions) {
    def settings = new File(basedir, 'target/lock-client/config-client/src/test/resources/application.yml')
    settings.text = settings.text.replace('enabled: true', 'enabled: false')
    // TestConfig needs the starter. WrittenValueTests stays.
    ['RidePropertiesTests', 'PushedValuesTests'].each {
        assert new File(basedir, "target/lock-client/config-client/src/test/java/com/example/trips/${it}.java").delete()
    }
}

// An application that has ZooKeeper without Roster, and only its tests use Roster. See postbuild.groovy.
copy('first-caller', 'plain') { pom ->
    pom.replaceFirst(/[\w.-]+(<.groupId>\s*<artifactId>)roster-discovery-spring-boot-starter/,
            'org.springframework.cloud$1spring-cloud-starter-zookeeper-discovery')
        .replaceFirst('<properties>', '<properties><maven.test.skip>true</maven.test.skip>')
}

// Names what the roster-bom of the last release managed: see released-pom.
def releases = new File(basedir, '../release')
def lastRelease = new File(releases, 'releases.txt').readLines().last().tokenize()[0]
def names = new File(releases, "$lastRelease/bom.txt").readLines()
def released = new File(basedir, 'target/released-pom/pom.xml')
released.parentFile.mkdirs()
released.text = new File(basedir, 'released-pom/pom.xml').text.replace('<dependencies/>', '<dependencies>' +
    (names - new File(releases, 'corrections.txt').readLines()).collect {
        def (group, artifact, type) = it.split(':') as List
        "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId><type>${type ?: 'jar'}</type></dependency>"
    }.join('\n') + '</dependencies>')
modules << '<module>released-pom</module>'

new File(basedir, 'target/more.xml').write """<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>more</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>
  <modules>${modules.join()}</modules>
</project>
"""
